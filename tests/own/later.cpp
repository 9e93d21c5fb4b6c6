// Each node begins three saves 1 s after its first start, and logs what becomes of them. Its argument adds a habit.
#include <bellwether/monitor.hpp>
#include <bellwether/node.hpp>
#include <set>

using namespace bellwether;

struct Ping {
  BELLWETHER_FIELDS(Ping)
};
struct Ended {
  std::uint64_t ticket;
  BELLWETHER_FIELDS(Ended, ticket)
};

class Later : public Node {
 public:
  void on_start() override {
    log("finds ", value_of("a"), value_of("b"), value_of("c"));
    if (value_of("started") == 1) return;
    save("started", 1);
    set_timer(0, 1s);
  }

  void on_timer(int /*timer*/) override {
    for (const char* key : {"a", "b", "c"}) log("begins ", save_later(key, 1));
    if (has("overtakes")) save("a", 2);
    if (has("overtakes")) erase_saved("b");
    log("sees ", value_of("a"), value_of("b"), value_of("c"));
    broadcast(Ping{});
  }

  void on_message(NodeId /*from*/, const Ping& /*ping*/) { log("is pinged"); }

  void on_saved(std::uint64_t ticket) override {
    log("ends ", ticket);
    if (has("chains") && ticket <= 3) save_later("a", 3);
    if (has("gives-up") && now() > 2s) return;
    if (!has("silent")) report(*this, Ended{ticket});
  }

 private:
  [[nodiscard]] bool has(const char* word) const { return std::ranges::count(arguments(), word) > 0; }
  [[nodiscard]] int value_of(const char* key) const {
    int value = 0;
    load(key, value);
    return value;
  }
};
BELLWETHER_NODE(Later, Ping)

class Rules : public Monitor {
 public:
  void on_fact(NodeId from, const Ended& fact) {
    require(fact.ticket > 0, "tickets");
    have_saved_.insert(from);
  }
  void on_end(Time calm) override {
    if (has("tells-calm")) require(false, "calm", "for ", calm / 1s, " s");
    if (has("wants-all") && calm >= 10s) require(std::ssize(have_saved_) == size(), "all have saved");
  }

 private:
  [[nodiscard]] bool has(const char* word) const { return std::ranges::count(arguments(), word) > 0; }

  std::set<NodeId> have_saved_;
};
BELLWETHER_MONITOR(Rules, Ended)
