// The Bully election (Garcia-Molina, 1982) with a timeout as its failure detector. It has no quorum, so a partition
// gives it two leaders.
#include <bellwether/node.hpp>

using namespace bellwether;

struct Election {
  BELLWETHER_FIELDS(Election)
};
struct Answer {
  BELLWETHER_FIELDS(Answer)
};
struct Coordinator {  // also the leader's heartbeat
  BELLWETHER_FIELDS(Coordinator)
};

class Bully : public Node {
 public:
  void on_start() override { elect(); }

  void on_timer(int timer) override {
    if (timer == silence) elect();
    if (timer == heartbeat) announce();
  }

  void on_message(NodeId from, const Election& /*m*/) { send(from, Answer{}); }
  void on_message(NodeId /*from*/, const Answer& /*m*/) { yield(); }
  void on_message(NodeId from, const Coordinator& /*m*/) {
    if (from > self()) yield();
  }

 private:
  enum Timer { silence, heartbeat };

  // It wins unless a higher node answers in time.
  void elect() {
    for (NodeId higher = self() + 1; higher < size(); ++higher) send(higher, Election{});
    set_timer(heartbeat, 500ms);
  }

  void announce() {
    set_leading(true);
    broadcast(Coordinator{});
    set_timer(heartbeat, 200ms);
  }

  // A higher node lives.
  void yield() {
    set_leading(false);
    cancel_timer(heartbeat);
    set_timer(silence, 1s);
  }

  void set_leading(bool leading) {
    if (leading && !leading_) lead();
    if (!leading && leading_) step_down();
    leading_ = leading;
  }

  bool leading_ = false;
};

BELLWETHER_NODE(Bully, Election, Answer, Coordinator)
