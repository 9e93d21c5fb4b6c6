// Nodes pass a token around, under a monitor. The argument names a mistake of theirs, or of the monitor.
#include <bellwether/monitor.hpp>
#include <bellwether/node.hpp>

using namespace bellwether;

struct Token {
  int round;
  BELLWETHER_FIELDS(Token, round)
};
struct Holds {
  int round;
  BELLWETHER_FIELDS(Holds, round)
};
struct Ticks {
  BELLWETHER_FIELDS(Ticks)
};
struct Unlisted {
  BELLWETHER_FIELDS(Unlisted)
};

bool has(const auto& node_or_monitor, const char* word) {
  return std::ranges::count(node_or_monitor.arguments(), word) > 0;
}

// As a library calls its user's code.
void ignoring_exceptions(const auto& callback) {
  try {
    callback();
  } catch (...) {
    return;
  }
}

// Each node repeats its newest token, so the ring survives losses and restarts.
class Watched : public Node {
 public:
  void on_start() override {
    if (has(*this, "idle")) return;
    if (!has(*this, "forgets")) load("round", round_);
    if (has(*this, "erases")) erase_keys();
    set_timer(0, 100ms);
  }

  void on_timer(int /*timer*/) override {
    if (has(*this, "tells-drift")) report(*this, Ticks{});
    const bool is_new = std::exchange(sent_, round_) != round_;
    if (is_new || !has(*this, "never-repeats")) send((self() + 1) % size(), Token{round_ + (self() == 0 ? 1 : 0)});
    set_timer(0, 100ms);
  }

  void on_message(NodeId /*from*/, const Token& token) {
    if (token.round < round_ && has(*this, "stops-at-old-token")) stopped_ = true;
    if (token.round <= round_ || stopped_) return;
    round_ = token.round;
    save("round", round_);
    if (!has(*this, "tells-nothing")) report(*this, Holds{round_});
    if (has(*this, "swallows")) ignoring_exceptions([&] { require(round_ < 3, "the round stays below 3"); });
    if (has(*this, "unlisted")) report(*this, Unlisted{});
    if (round_ == 1) deliver(1, has(*this, "disagrees") ? name_of(self()) : "the same");
  }

 private:
  void erase_keys() {
    int value = 0;
    log("has keys ", load("old", value), ' ', load("brief", value), ' ', load("again", value));
    if (load("old", value)) {
      erase_saved("old");
      erase_saved("again");
    } else {
      save("old", 1);
    }
    save("again", 1);
    save("brief", 1);
    erase_saved("brief");
  }

  int round_ = 0;
  int sent_ = -1;
  bool stopped_ = false;
};
BELLWETHER_NODE(Watched, Token)

class Rules : public Monitor {
 public:
  ~Rules() override {
    if (has(*this, "monitor-swallows-last")) ignoring_exceptions([&] { require(false, "nothing is left"); });
  }

  void on_start(NodeId node) override {
    if (has(*this, "tells-starts")) require(now() == 0s, "started", name_of(node), " at ", now(), " after ", crashed_);
  }
  void on_crash(NodeId /*node*/) override { crashed_ = now(); }

  void on_fact(NodeId node, const Holds& fact) {
    if (has(*this, "monitor-crashes")) std::abort();
    if (has(*this, "monitor-swallows")) ignoring_exceptions([&] { require(fact.round < 3, "few rounds"); });
    if (has(*this, "hurried")) require(now() - last_ < 1s, "Größe der Pause");
    require(fact.round > rounds_[node], "rounds grow", name_of(node), " has round ", fact.round, " again");
    rounds_[node] = fact.round;
    last_ = now();
  }

  void on_fact(NodeId node, const Ticks& /*fact*/) {
    const Time before = std::exchange(ticks_[node], now());
    if (before > 0s) require(std::chrono::abs(now() - before - 100ms) < 1100us, "drift");
  }

  void on_end(Time calm) override {
    if (has(*this, "tells-calm")) require(false, "calm", "for ", calm / 1s, " s");
    if (has(*this, "hurried") || has(*this, "idle")) return;
    if (calm >= 10s && !has(*this, "tells-nothing")) require(now() - last_ < 2s, "progress");
  }

 private:
  std::map<NodeId, int> rounds_;
  std::map<NodeId, Time> ticks_;
  Time last_{}, crashed_{};
};
BELLWETHER_MONITOR(Rules, Holds, Ticks)
