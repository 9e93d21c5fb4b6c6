#include "sim/judge/deadlines/exempt_members.hpp"

#include <algorithm>

namespace sim {

using core::Instant;

void ExemptMembers::on_change(const QuorumChange& change, Instant at) {
  const TimeLimits& limits = quorum_.limits();
  const History& history = quorum_.sources().history;
  change.left.each([&](std::size_t member) { nodes_[member].left = at, nodes_[member].in_touch = true; });
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    if (!quorum_.has(i) && !quorum_.has_only_wrong_clock(static_cast<Member>(i))) nodes_[i].in_touch = false;
  change.joined.each([&](std::size_t member) {
    Node& node = nodes_[member];
    if (!node.in_touch) grant(member, Exemption::lost_message, at + limits.of_repeat_after(at - node.left));
    node.seeks_until = at + quorum_.timing().heartbeat_interval * 2;
    const core::Seq last = history.backlog().last();
    node.must_have = history.next(static_cast<Member>(member)) <= last ? last : 0;
    let_catch_up(member, at);
  });
  change.cut_off.each([&](std::size_t member) { grant(member, Exemption::lost_message, at + limits.of_detour()); });

  // The quorum has become quicker or less lossy. What is on its way travels as before, and repeats are due as before.
  const Duration quicker = TimeLimits::of_event(change.before) - TimeLimits::of_event(quorum_.speed());
  const Duration surer = std::min(limits.of_repeats(change.before) - limits.of_repeats(quorum_.speed()),
                                  limits.of_repeat_after(TimeLimits::kLongestRepeat));
  quorum_.members().each([&](std::size_t member) {
    grant(member, Exemption::bad_link, at + quicker);
    grant(member, Exemption::lost_message, at + surer);
    // The group may need a member now that it could do without.
    const Volume lacking = history.backlog().from(history.next(static_cast<Member>(member)));
    if (change.left.count() > 0)
      grant(member, Exemption::catching_up, at + limits.of_transfer(quorum_.speed(), lacking));
  });
}

void ExemptMembers::on_new_leader(Instant at) {
  quorum_.members().each([&](std::size_t member) { let_catch_up(member, at); });
}

// Only messages between the leader and another member carry events. Any other loss can at most cause an election.
void ExemptMembers::on_lost(core::Link link, core::MessageType type, Instant at) {
  const Member leader = quorum_.leader();
  if (link.from != leader && link.to != leader) return;
  const Member member = link.from == leader ? link.to : link.from;
  if (type == core::MessageType::heartbeat)
    return grant(member, Exemption::lost_message, at + quorum_.timing().heartbeat_interval);
  Node& node = nodes_[member];
  if (at > node.until[static_cast<std::size_t>(Exemption::lost_message)]) node.loses_since = at;
  grant(member, Exemption::lost_message, at + quorum_.limits().of_repeat_after(at - node.loses_since));
}

bool ExemptMembers::on_state(Member member) {
  Node& node = nodes_[member];
  if (node.must_have == 0 || quorum_.sources().history.next(member) <= node.must_have) return false;
  node.must_have = 0;
  node.until[static_cast<std::size_t>(Exemption::catching_up)] = {};
  return true;
}

void ExemptMembers::let_catch_up(std::size_t member, Instant at) {
  if (nodes_[member].must_have == 0) return;
  const History& history = quorum_.sources().history;
  const Volume lacking = history.backlog().from(history.next(static_cast<Member>(member)));
  grant(member, Exemption::catching_up, at + quorum_.limits().of_catching_up(quorum_.speed(), lacking));
}

void ExemptMembers::grant(std::size_t member, Exemption exemption, Instant until) {
  Instant& end = nodes_[member].until[static_cast<std::size_t>(exemption)];
  end = std::max(end, until);
}

void ExemptMembers::refresh(Instant at) {
  valid_until_ = Instant::never();
  const Terms& terms = quorum_.sources().terms;
  const Member leader = quorum_.leader();
  const bool leads = quorum_.has(leader) && terms.epoch_of(leader) == terms.highest_epoch();
  BitSet judged;
  std::optional<Exemption> first;
  quorum_.members().each([&](std::size_t i) {
    const auto member = static_cast<Member>(i);
    const bool led = leads && (member == leader || terms.followed_by(member) == leader);
    const std::optional<Exemption> own = nodes_[member].exempt = own_exemption(member, led, at);
    if (!own) judged.insert(member);
    if (own && (!first || *own < *first)) first = own;
  });
  if (!first || (quorum_.sources().electorate.is_quorum(judged) && (!leads || judged.has(leader)))) return;
  judged.each([&](std::size_t member) { nodes_[member].exempt = first; });
}

std::optional<Exemption> ExemptMembers::own_exemption(Member member, bool led, Instant at) {
  Node& node = nodes_[member];
  // An election ends with the commit of the new epoch.
  if (led && node.awaits_leader) grant(member, Exemption::election, at + quorum_.speed().pace * 4);
  const bool elects = !led && lasts(std::max(elections_.election_until(), node.seeks_until), at);
  node.awaits_leader = elects || (!led && lasts(elections_.slow_node_until(), at));
  if (led ? held_up_.has(member) : held_up_.count() > 0) return Exemption::bad_link;
  if (node.awaits_leader) return elects ? Exemption::election : Exemption::slow_node;
  for (std::size_t i = 0; i < kExemptions; ++i)
    if (lasts(node.until[i], at)) return static_cast<Exemption>(i);
  if (quorum_.has_only_standbys()) return Exemption::only_standbys;
  return std::nullopt;
}

// The interval is not over. Its end is noted.
bool ExemptMembers::lasts(Instant until, Instant at) {
  if (until > at) valid_until_ = std::min(valid_until_, until);
  return until > at;
}

}  // namespace sim
