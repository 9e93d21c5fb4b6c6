// Patterns of faults: each makes a situation that is known to be difficult for a protocol of this kind.
#include <algorithm>
#include <utility>
#include <vector>

#include "sim/search/random/swarm_parts.hpp"

namespace sim {
namespace {

using core::Kind;
using Who = Atom::Who;

// A fault that lasts no longer than this ends before the patterns' `end`.
constexpr Duration kEndsInTime = Duration::s(2);

// When a pattern begins, and which nodes it is about.
struct Moment {
  Trigger trigger;
  Target who;
};

// A fault at some time after a moment. Braces evaluate their random values from left to right, so the result is
// defined.
struct TimedFault {
  Moment moment;
  Duration later;
  Action action;
  std::optional<Duration> lasts;  // empty: to the end of the run
};

// Draws the moments and targets of patterns. The patterns of one scenario tend to be about the same two nodes and to
// follow each other closely.
class PatternBuilder {
 public:
  PatternBuilder(Random& source, Scenario& out, Duration begin, Duration end)
      : random{source}, scenario{out}, begin_{begin}, end_{end}, favourites_{one_of(nodes()), one_of(nodes())} {}

  [[nodiscard]] std::size_t nodes() const { return scenario.group.size(); }
  [[nodiscard]] Target one_member() const {
    return {{.who = Who::member, .member = random.one_in(2) ? random.pick(favourites_) : one_of(nodes())}};
  }
  // At least one, and never so many that the others have no quorum.
  [[nodiscard]] Target some_members() const {
    Target out = one_member();
    for (std::size_t left = random.below(std::max<std::size_t>(1, (nodes() - 1) / 2)); left > 0; --left)
      if (const Atom one = one_member().front(); std::ranges::find(out, one.member, &Atom::member) == out.end())
        out.push_back(one);
    return out;
  }
  [[nodiscard]] Target any_target() const {
    if (random.one_in(2)) return random.one_in(2) ? one_member() : some_members();
    return {{.who = random.pick(std::array{Who::leader, Who::leader, Who::highest, Who::lowest, Who::all})}};
  }
  // A target for the other end of a link: not the same single node.
  [[nodiscard]] Target other_target(const Target& end) const {
    Target out = any_target();
    const bool same = out.size() == 1 && end.size() == 1 && out[0].who == end[0].who && out[0].member == end[0].member;
    return same ? Target{{.who = Who::all}} : out;
  }

  [[nodiscard]] Moment at() {
    if (always) return at_record(*always);
    last_ = last_ != Duration{} && random.one_in(2) ? std::min(end_, last_ + random.ms(0, 4'000))
                                                    : random.span(begin_, end_);
    return {At{last_}, any_target()};
  }
  template <std::size_t n>
  [[nodiscard]] Moment when(const std::array<Kind, n>& kinds) const {
    if (always) return at_record(*always);
    const std::uint64_t nth = 1 + random.below(std::uint64_t{1} << random.below(7));
    return at_record({random.pick(kinds), nth, {}});
  }
  [[nodiscard]] Moment at_change() const { return when(std::array{Kind::role, Kind::role, Kind::leader, Kind::order}); }
  [[nodiscard]] Moment moment() { return random.one_in(2) ? at() : at_change(); }

  void add(const TimedFault& fault) const {
    Trigger trigger = fault.moment.trigger;
    if (auto* when = std::get_if<When>(&trigger)) when->plus = when->plus + fault.later;
    if (auto* at = std::get_if<At>(&trigger))
      at->at = std::min(at->at + fault.later, end_ - std::min(fault.lasts.value_or(Duration{}), kEndsInTime));
    scenario.faults.push_back({.trigger = trigger, .action = fault.action, .lasts = fault.lasts});
  }

  Random& random;
  Scenario& scenario;
  std::optional<When> always{};  // the moment of all patterns; empty: they are drawn

 private:
  [[nodiscard]] Moment at_record(const When& record) const {
    return {record, random.one_in(4) ? any_target() : Target{{.who = Who::it}}};
  }
  [[nodiscard]] Member one_of(std::size_t members) const { return static_cast<Member>(random.below(members)); }

  Duration begin_, end_;
  Duration last_;  // moment of the previous pattern; 0: there was none
  std::array<Member, 2> favourites_;
};

// Messages that are sent in a short interval arrive seconds later, when they are long out of date.
void delayed_messages(PatternBuilder& builder) {
  Random& random = builder.random;
  const Moment moment = builder.moment();
  LinkPatch patch;
  patch.latency = Latency{Latency::Shape::fixed, random.ms(2'000, random.one_in(2) ? 5'000 : 20'000), {}};
  patch.reorder_ppm = 1'000'000;
  LinkFault fault{moment.who, builder.other_target(moment.who), patch, random.one_in(4)};
  if (random.one_in(2)) std::swap(fault.from, fault.to);
  builder.add({moment, random.ms(0, 30), fault, random.ms(10, 900)});
}

// A link is cut for a moment, often in one direction only, just when a role or a leader changes.
void cut_at_change(PatternBuilder& builder) {
  Random& random = builder.random;
  const Moment moment = random.one_in(4) ? builder.at() : builder.at_change();
  Cut cut{moment.who, builder.other_target(moment.who), random.one_in(4)};
  if (random.one_in(2)) std::swap(cut.from, cut.to);
  builder.add({moment, random.ms(0, 30), cut, random.one_in(3) ? random.ms(50, 1'900) : random.ms(5, 50)});
}

// The leader orders an entry that few nodes receive, and crashes.
void crash_in_broadcast(PatternBuilder& builder) {
  Random& random = builder.random;
  const Moment moment = builder.when(std::array{Kind::order});
  const Target it{{.who = Who::it}};
  const Target receivers = random.one_in(2) ? Target{{.who = Who::all}} : builder.some_members();
  builder.add({moment, {}, Cut{it, receivers}, random.ms(5, 1'900)});
  builder.add(
      {moment, random.ms(0, 200), Crash{it}, random.one_in(4) ? std::nullopt : std::optional(random.ms(10, 9'000))});
}

// The power fails while a slow disk is syncing.
void power_cut(PatternBuilder& builder) {
  if (builder.scenario.group.storage != core::Storage::durable) return;
  using What = DiskFault::What;
  Random& random = builder.random;
  const Moment moment =
      random.one_in(3) ? builder.at()
                       : builder.when(std::array{Kind::role, Kind::leader, Kind::submit, Kind::recv, Kind::commit});
  const Target who = moment.who.front().who == Who::it ? moment.who : builder.one_member();
  const Latency slow{Latency::Shape::fixed, random.ms(5, 400), {}};
  builder.add({moment, {}, DiskFault{.what = What::slow, .who = who, .latency = slow}, random.ms(500, 1'500)});
  builder.add({moment, {}, DiskFault{.what = What::lose_unsynced, .who = who}, random.ms(500, 1'500)});
  builder.add({moment, random.ms(0, 450), Crash{who}, random.ms(10, 3'000)});
}

// The leader is cut off while a node joins or leaves.
void cut_at_membership_change(PatternBuilder& builder) {
  Random& random = builder.random;
  const std::vector<MembershipChange>& changes = builder.scenario.membership;
  if (changes.empty()) return;
  const Duration change = changes[random.below(changes.size())].at;
  const Moment moment{At{std::max(Duration::ms(100), change + random.ms(-1'000, 1'000))}, {{.who = Who::leader}}};
  builder.add({moment, {}, Cut{moment.who, builder.other_target(moment.who), random.one_in(2)}, random.ms(50, 1'900)});
  if (!random.one_in(3)) return;
  const Duration later = random.ms(0, 2'000);
  builder.add({moment, later,
               random.one_in(2) ? Action{Crash{builder.some_members()}} : Action{Isolate{builder.any_target()}},
               random.ms(50, 5'000)});
}

// Nodes crash and restart before any other node suspects them.
void short_crashes(PatternBuilder& builder) {
  Random& random = builder.random;
  const Moment moment = builder.moment();
  builder.add(
      {moment, random.ms(0, 30), Crash{random.one_in(3) ? moment.who : builder.some_members()}, random.ms(10, 50)});
}

// An isolated node returns and is interrupted while it catches up or takes over.
void interrupted_return(PatternBuilder& builder) {
  Random& random = builder.random;
  const Moment moment = builder.at();
  const Target who = random.one_in(3) ? Target{{.who = Who::highest}} : builder.one_member();
  const Duration away = random.ms(500, 6'000), back = random.ms(0, 1'500);
  builder.add({moment, {}, Isolate{who}, away});
  const Action then = random.pick(std::array<Action, 3>{Isolate{who}, Crash{who}, Cut{builder.other_target(who), who}});
  builder.add({moment, away + back, then, random.ms(20, 1'900)});
}

// Partitions follow each other without a pause, each with different groups.
void changing_partition(PatternBuilder& builder) {
  Random& random = builder.random;
  const Moment moment = builder.at();
  Duration later;
  for (std::int64_t left = random.between(2, 5); left > 0; --left) {
    Partition partition{std::vector<Target>(2)};
    for (std::size_t i = 0; i < builder.nodes(); ++i)
      partition.groups[random.below(2)].push_back({.who = Who::member, .member = static_cast<Member>(i)});
    std::erase_if(partition.groups, [](const Target& group) { return group.empty(); });
    const Duration lasts = random.ms(100, random.one_in(2) ? 1'000 : 4'000);
    builder.add({moment, later, std::move(partition), lasts});
    later = later + lasts;
  }
}

constexpr std::array kPatterns{delayed_messages,         cut_at_change, crash_in_broadcast, power_cut,
                               cut_at_membership_change, short_crashes, interrupted_return, changing_partition};

}  // namespace

void draw_patterns(Random& random, Scenario& scenario, Duration begin, Duration end) {
  if (scenario.group.size() < 2) return;
  PatternBuilder builder(random, scenario, begin, end);
  const WeightedChoice<kPatterns.size()> patterns(random);
  for (std::int64_t left = random.between(1, 5); left > 0; --left) kPatterns[patterns.draw(random)](builder);
}

void draw_pattern_when(Random& random, Scenario& scenario, const When& when) {
  PatternBuilder builder(random, scenario, {}, {});
  builder.always = when;
  random.pick(std::array{delayed_messages, delayed_messages, cut_at_change, crash_in_broadcast, power_cut,
                         short_crashes, interrupted_return, changing_partition})(builder);
}

}  // namespace sim
