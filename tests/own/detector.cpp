// A failure detector by heartbeats. With an argument, it never takes a suspicion back.
#include <bellwether/node.hpp>

using namespace std::chrono_literals;

struct Beat {
  BELLWETHER_FIELDS(Beat)
};

// The timer of each peer is its id.
struct Detector : bellwether::Node {
  void on_start() override { on_timer(self()); }

  void on_timer(int timer) override {
    if (timer != self()) return suspect(timer);
    broadcast(Beat{});
    set_timer(self(), 500ms);
  }

  void on_message(bellwether::NodeId from, const Beat& /*beat*/) {
    set_timer(from, 2s);
    if (arguments().empty()) trust(from);
  }
};

BELLWETHER_NODE(Detector, Beat)
