// The overtime of programs and servers. After the scenario's `duration`, no fault or action begins, and the run goes on
// until nothing is undecided or a limit is reached. It is the only way in which a run gets more time.
#include <algorithm>

#include "sim/judge/ending/recovery.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/settle.hpp"

namespace sim {

class World::Overtime {
 public:
  explicit Overtime(World& world) : world_{world}, judge_{world.recorder_.judge()} {
    constexpr Duration kLongestLive = Duration::s(60);
    const Duration limit = std::min(overtime_limit(world.scenario_.expect), world.shortcuts_.longest_overtime);
    const Pacer* const pacer = world.nodes_->hardware().pacer();
    is_live_limit_ = pacer != nullptr && pacer->on_timeline(kLongestLive) < limit;
    limit_ = is_live_limit_ ? pacer->on_timeline(kLongestLive) : limit;
    last_ = now() + limit_;
    longest_fault_ = pacer != nullptr ? limit_ / 2 : Duration::s(60);
  }

  // Real processes are stopped for good while `expect.command` reads their files, so there it comes last.
  void play() {
    Nodes& nodes = *world_.nodes_;
    world_.faults_.stop();
    world_.recorder_.begin_overtime(std::min(world_.shortcuts_.steady, limit_ / 2));
    nodes.begin_overtime(judge_.recovery().aftermath());
    if (world_.scenario_.expect.overtime)
      go_on_while([&] { return judge_.awaits_end_of_time(now()) || nodes.are_starting(); }, [] {});
    nodes.end_time();
    if (nodes.hardware().pacer() == nullptr) world_.recorder_.run_command();
    judge_.end_time(now());
    Undecided open;
    const auto is_open = [&] {
      open = judge_.undecided(now());
      return nodes.have_questions() || open.any();
    };
    if (go_on_while(is_open, [&] { nodes.ask(open.questions); })) return;
    judge_.recovery().give_up(now(), is_live_limit_ ? "after a minute of overtime, the most that a live run waits"
                                                    : "after " + in_seconds(limit_) + " of overtime");
  }

 private:
  [[nodiscard]] core::Instant now() const { return world_.timeline_.now(); }

  // False: the limit has ended it. A fault that is about to end is waited for, and the limit counts from then.
  bool go_on_while(const auto& is_open, const auto& ask) {
    constexpr Duration kFirstStep = Duration::ms(5);
    constexpr Duration kLongestStep = Duration::ms(250);
    const bool minds_faults = judge_.recovery().applies() || world_.scenario_.expect.overtime;
    for (Duration step = kFirstStep; limit_ > Duration{}; step = std::min(step * 2, kLongestStep)) {
      const bool waits = minds_faults && world_.faults_.end_within(longest_fault_);
      if ((!waits && !is_open()) || world_.runs_away() || judge_.is_over(now())) break;
      if (waits && !is_live_limit_) last_ = now() + limit_ + step;
      if (now() >= last_) return waits;
      if (!waits && !clear_at_) mend_links();
      if (clear_at_ > now() + longest_fault_) break;
      if (!waits && now() >= clear_at_) ask();
      excuse_sends();
      world_.run_until(now() + step - core::Instant{});
    }
    return true;
  }

  // A link that loses everything is cut, and stays so. All others lose nothing, and bad ones become good.
  void mend_links() {
    const auto change = [&](LinkChange::Kind kind, Links links) {
      world_.cluster_.change_links({.kind = kind, .number = 0, .links = std::move(links), .members = {}});
    };
    if (const Links& silent = judge_.recovery().silent_links(); !silent.empty())
      change(LinkChange::Kind::close, silent);
    const bool is_usable = judge_.recovery().has_usable_links();
    clear_at_ = is_usable ? now() : world_.network_.clear_at();
    change(is_usable ? LinkChange::Kind::stop_loss : LinkChange::Kind::mend, {});
  }

  // The limit on messages is for one `duration`.
  void excuse_sends() {
    if (!world_.send_limit_ || now() < sends_count_until_) return;
    world_.send_limit_->begin_anew();
    sends_count_until_ = now() + world_.scenario_.duration;
  }

  World& world_;
  Judge& judge_;
  Duration limit_, longest_fault_;  // the second: that is waited for
  bool is_live_limit_ = false;
  core::Instant last_, sends_count_until_;
  std::optional<core::Instant> clear_at_;  // when the links have delivered what they held before they were mended
};

void World::play_overtime() {
  Overtime{*this}.play();
  if (const std::optional<core::Details> failure = recorder_.judge().recovery().take_missing_leader())
    recorder_.on({.kind = core::Kind::violation, .node = 0, .more = &*failure});
}

}  // namespace sim
