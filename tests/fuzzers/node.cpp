// The target for core::Node: the bytes are steps of a group of three, whose messages come again, at any time and in any
// order. The nodes must agree, and accuse nobody. Once a message was forged, they must still keep their own state
// consistent (Config::check_state).
#include "core/message/binary.hpp"
#include "tests/core/cluster.hpp"
#include "tests/fuzzers/targets.hpp"

namespace fuzzers {

namespace {

class Steps {
 public:
  explicit Steps(std::string_view bytes) : left_{bytes.substr(0, 400)} {
    cluster_.route = [this](const tests::Flight& flight) -> std::optional<core::Duration> {
      sent_.push_back(flight);
      if (flight.to == isolated_ || flight.from == isolated_) return std::nullopt;
      return core::Duration::ms(5);
    };
    cluster_.watch = [this](const tests::Step& step) {
      for (const core::Record& fact : step.effects.facts()) judge(fact);
    };
  }

  void run() {
    cluster_.start_all();
    cluster_.run(core::Duration::ms(500));
    while (!left_.empty()) take(next());
    cluster_.run(core::Duration::ms(300));
  }

 private:
  static core::Config group() {
    core::Config config = tests::group_of(3);
    config.snapshot_every = 4;
    config.timing.answer_timeout = config.timing.heartbeat_interval = core::Duration::ms(200);
    return config;
  }

  std::string_view next(std::size_t count) {
    const std::string_view bytes = left_.substr(0, count);
    left_.remove_prefix(bytes.size());
    return bytes;
  }
  std::uint8_t next() { return left_.empty() ? 0 : static_cast<std::uint8_t>(next(1).front()); }

  void take(std::uint8_t step) {
    const auto member = static_cast<core::Member>(step / 16 % 3);
    if (!cluster_.up(member)) return cluster_.start(member);
    switch (step % 16) {
      case 0:
        return cluster_.crash(member);
      case 1:
        return cluster_.forget(member);
      case 2:
        return cluster_.leave(member);
      case 3:
        return static_cast<void>(isolated_ = isolated_ == member ? core::kNobody : member);
      case 4:
      case 5:
        return static_cast<void>(cluster_.submit(member));
      case 6:
      case 7:
        return cluster_.run(core::Duration::ms(2 * next()));
      case 8:
      case 9:
        return forge(member);
      default:
        if (const tests::Flight again = earlier(); cluster_.up(again.to)) cluster_.receive(again.to, again.message);
    }
  }

  tests::Flight earlier() { return sent_[sent_.size() - 1 - next() % sent_.size()]; }

  // Replaces some bytes of a true message. As in a live node, the decoder comes first.
  void forge(core::Member to) {
    std::string bytes = core::to_binary(earlier().message);
    const std::size_t at = next() % bytes.size(), sizes = next();
    bytes.replace(at, sizes % 4, next(sizes / 4 % 12));
    const auto message = core::from_binary(bytes, cluster_.size());
    if (!message || message->from == to) return;
    forged_ = true;
    cluster_.receive(to, *message);
  }

  void judge(const core::Record& fact) {
    if (forged_) return;
    core::check(fact.kind != core::Kind::lie, "a message that is only late is no lie");
    if (fact.kind == core::Kind::deliver)
      core::check(order_.try_emplace(fact.seq, fact.id).first->second == fact.id, "the nodes agree");
  }

  std::string_view left_;
  tests::Cluster cluster_{group()};
  std::vector<tests::Flight> sent_;
  std::map<core::Seq, core::EventId> order_;
  core::Member isolated_ = core::kNobody;
  bool forged_ = false;
};

}  // namespace

void node(std::string_view bytes) {
  Steps(bytes).run();
}

}  // namespace fuzzers
