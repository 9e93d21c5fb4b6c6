#include "net/member/admissions.hpp"

#include "net/member/admission_client.hpp"

namespace tools {

void Admissions::on_delivery(const core::Event& event) {
  constexpr core::Duration kTimeToShowUp = core::Duration::s(10);
  if (const auto admitted = net::admitted_by(event)) {
    const core::Member place = membership_.place_of(admitted->identity.id);
    if (place != core::kNobody && !runtime_.engine.node().voters().has(place))
      runtime_.awaited[place] = net::machine_time() + kTimeToShowUp;
  }
  if (!core::changes_voters(event)) return;
  const core::MemberSet voters = core::voters_in(event.payload, runtime_.config.size());
  std::erase_if(runtime_.awaited, [&](const auto& one) { return voters.has(one.first); });
}

std::string Admissions::admit(const net::Peer& newcomer) {
  if (membership_.place_of(newcomer.identity.id) != core::kNobody) return submit(net::admission_of(newcomer));
  if (!membership_.complete()) return "it does not know all members yet; ask another";
  const std::string& name = newcomer.identity.name;
  std::vector<core::Member> free;
  for (std::size_t i = 0; i < membership_.peers().size(); ++i) {
    const auto place = static_cast<core::Member>(i);
    const net::Identity& there = membership_.peers()[i].identity;
    if (runtime_.is_former(place)) free.push_back(place);
    if (there.name != name) continue;
    if (runtime_.is_former(place)) return reuse(newcomer, place);
    return "the group has a member called " + name + " already, whose id is " + net::text_of(there.id) +
           "; give this node another --name, or that --id if it is to replace that member";
  }
  if (!membership_.full()) return submit(net::admission_of(newcomer));
  if (!free.empty()) return reuse(newcomer, membership_.best_place(free, name));
  return "all " + std::to_string(membership_.config().places) +
         " places of the group are taken; `remove` a member first";
}

std::string Admissions::reuse(const net::Peer& newcomer, core::Member place) {
  if (file_.group_id() == 0)
    return "the place of a removed member is given away only once the group has its id; for that, all voters must run";
  const core::NodeParts& node = runtime_.engine.node().parts();
  const core::Seq as_of = std::min(membership_.as_of(), node.log.delivered());
  if (!node.sequencer || !node.sequencer->may_change_voters(node.log) || node.log.voters().since() > as_of)
    return std::string{kAskTheLeader};
  const std::uint64_t after =
      std::max({core::crash_count(node.log.crashes(), place), membership_.peers()[place].address.boot,
                membership_.tenure_of(place).after + 1});
  return submit(net::admission_of(newcomer, net::PlaceReuse{place, as_of, after}));
}

std::string Admissions::submit(const core::Submission& admission) {
  return runtime_.engine.step(admission).number == 0 ? "it accepts no events now; ask another" : "";
}

}  // namespace tools
