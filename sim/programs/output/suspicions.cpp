#include "sim/programs/output/suspicions.hpp"

#include "core/base/bad_input.hpp"
#include "sim/base/text/excerpt.hpp"

namespace sim {

ObservedSuspicions::ObservedSuspicions(const Scenario& scenario, const NodeNumbers& numbers)
    : numbers_{numbers},
      suspect_{"observe.suspect", scenario.observe.suspect, scenario.group, {"peer"}},
      trust_{"observe.trust", scenario.observe.trust, scenario.group, {"peer"}} {
  for (const Pattern* pattern : {&suspect_, &trust_})
    if (pattern->given() && !pattern->has_group("peer"))
      throw tools::BadInput(pattern->description() +
                            " does not capture whom it means; add a group such as (?<peer>\\w+)");
}

// A detector may repeat its opinion. Without `trust`, nothing tells a repetition from a new suspicion.
bool ObservedSuspicions::on_line(Member node, const std::string& line, core::Effects& out) {
  const bool trusts = trust_.matches(line, node);
  if (!trusts && !suspect_.matches(line, node)) return false;
  const std::string text = (trusts ? trust_ : suspect_).group("peer").value_or("");
  const Member peer = numbers_.node_called(text);
  if (peer == core::kNobody && unknown_peer_.empty()) unknown_peer_ = text;
  if (peer == core::kNobody || peer == node) return true;
  const bool has_changed = trusts ? suspected_.erase({node, peer}) > 0 : suspected_.emplace(node, peer).second;
  if (has_changed || !trust_.given())
    out.fact({.kind = trusts ? core::Kind::trust : core::Kind::suspect, .node = node, .peer = peer});
  return true;
}

void ObservedSuspicions::on_crash(Member node) {
  std::erase_if(suspected_, [&](const auto& one) { return one.first == node; });
}

void ObservedSuspicions::add_notes(Notes& notes) const {
  if (!unknown_peer_.empty())
    notes.push_back(
        untested("a line names the peer '" + tools::cut(unknown_peer_, 120) +
                 "', which is no node; give each item of `nodes` the `id` or the `name` that the servers use"));
  if (suspect_.matched_lines() > 0 && !trust_.given())
    notes.push_back(untested("whether suspicions are taken back: that takes a pattern for `trust`"));
}

}  // namespace sim
