#include "sim/judge/expectations/availability.hpp"

#include "sim/judge/facts/troubled_members.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/link_kinds.hpp"

namespace sim {
namespace {

// A node may refuse a type of request that it leaves to a leader.
const Outages::Group& demanded(const Outages::OfType& type, const Outages::AtNode& node) {
  return type.is_duty_of(node) ? node.service : node.answers;
}

}  // namespace

void Availability::on(const core::Record& record) {
  if (!scenario_.expect.available_within || sets_up(record.id)) return;
  if (record.kind == core::Kind::answer) {
    outages_.on_answer(record);
    return;
  }
  outages_.on_request(record, record.more->detail, exemption_of(record.node));
}

std::optional<Exemption> Availability::exemption_of(Member node) const {
  if (!connectivity_.reaches_quorum(node)) return Exemption::no_quorum;
  return excused_.has(node) ? std::optional{Exemption::bad_link} : std::nullopt;
}

void Availability::on_disturbance(const core::Record& record) {
  if (!scenario_.expect.available_within) return;
  outages_.excuse(time_excused_by(record, scenario_), record.at);
  outages_.doubt();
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

Questions Availability::questions() const {
  if (!scenario_.expect.available_within) return {};
  if (const Expectation so_far = answer(); !so_far.held && so_far.judged > 0) return {};
  Questions all;
  for (const auto& [name, type] : outages_.types()) {
    if (!type.service.served) continue;  // `nothing-answered` judges that
    for (const auto& [member, node] : type.nodes) {
      const bool is_well = outages_.nodes().at(member).is_well() && type.service.is_well();
      if (!exemption_of(member) && !(is_well && demanded(type, node).is_well())) all.insert({member, name});
    }
  }
  return all;
}

Expectation Availability::answer() const {
  const Duration limit = scenario_.expect.available_within.value();
  Expectation answer{.name = "available_within",
                     .detail = "no node of a connected majority was asked",
                     .reason = Reason::no_request,
                     .judged = outages_.judged(),
                     .skipped = outages_.skipped()};
  if (answer.judged == 0) return answer;
  Duration longest;
  std::string last_failure;
  answer.detail = "no node failed two judged requests in a row";
  const auto consider = [&](const Outages::Group& group, const std::string& what) {
    if (group.longest.length() <= longest) return;
    longest = group.longest.length();
    last_failure = group.longest.last->text(scenario_.group);
    answer.detail = what + " for " + in_seconds(longest) + ", from " + in_seconds(group.longest.first) +
                    " on, in a connected majority";
  };
  const Names names{scenario_.group};
  for (const auto& [member, group] : outages_.nodes()) consider(group, names.of(member) + " served no request");
  for (const auto& [name, type] : outages_.types()) {
    if (!type.service.served) continue;
    consider(type.service, "no node served a \"" + name + '"');
    for (const auto& [member, node] : type.nodes)
      consider(demanded(type, node), names.of(member) + " served no \"" + name + '"');
  }
  answer.held = longest <= limit;
  answer.detail += "; the limit is " + in_seconds(limit) + (answer.held ? "" : "; " + last_failure);
  answer.reason = Reason::late;
  return answer;
}

}  // namespace sim
