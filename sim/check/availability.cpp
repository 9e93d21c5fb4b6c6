#include "sim/check/availability.hpp"

#include "sim/check/names.hpp"
#include "sim/check/troubled_members.hpp"

namespace sim {

void Availability::on(const core::Record& record) {
  if (!scenario_.expect.available_within || sets_up(record)) return;
  if (record.kind == core::Kind::answer) {
    outages_.on_answer(record);
    return;
  }
  std::optional<Exemption> exemption;
  if (excused_.has(record.node)) exemption = Exemption::bad_link;
  if (!connectivity_.reaches_quorum(record.node)) exemption = Exemption::no_quorum;
  outages_.on_request(record, Names{scenario_.group}.of(record.node), exemption);
}

void Availability::on_disturbance(const core::Record& record) {
  if (!scenario_.expect.available_within) return;
  outages_.excuse(time_excused_by(record, scenario_), record.at);
  const auto troubled = troubled_members(electorate_, connectivity_, conditions_, kUsableLink);
  excused_ = troubled.value_or(BitSet{});
  if (!connectivity_.all_direct() || (!troubled && connectivity_.any_link_fault())) excused_ = ends_of_bad_links();
}

// Which end of a bad link can serve depends on who leads. A node without such a link can serve under any leader.
BitSet Availability::ends_of_bad_links() const {
  const BitSet live = connectivity_.live_nodes();
  BitSet ends;
  for (const Component& component : connectivity_.components()) {
    component.members.each([&](std::size_t member) {
      const auto is_bad = [&](std::size_t peer) {
        const core::Link link{static_cast<Member>(member), static_cast<Member>(peer)};
        const bool there = connectivity_.open(link);
        const bool back = connectivity_.open({link.to, link.from});
        if (!component.members.has(peer)) return there || back;
        return peer != member && !(there && back && conditions_.between(link.from, link.to).is_as_good_as(kUsableLink));
      };
      if (live.any(is_bad)) ends.insert(member);
    });
  }
  return ends;
}

Expectation Availability::answer() const {
  const Duration limit = scenario_.expect.available_within.value();
  Expectation answer{.name = "available_within",
                     .detail = "no node of a connected majority was asked",
                     .reason = "no request",
                     .judged = outages_.judged(),
                     .skipped = outages_.skipped()};
  if (answer.judged == 0) return answer;
  Duration longest;
  answer.detail = "no node failed two judged requests in a row";
  for (const auto& [node, requests] : outages_.groups()) {
    if (requests.longest.length() <= longest) continue;
    longest = requests.longest.length();
    answer.detail = node + " served no request for " + in_seconds(longest) + ", from " +
                    in_seconds(requests.longest.from) + " on, though it was connected to a majority";
  }
  answer.held = longest <= limit;
  answer.detail += "; the limit is " + in_seconds(limit);
  answer.reason = "outage";
  return answer;
}

}  // namespace sim
