#include "tools/runs/report/stall_lines.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/text/group_text.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"

namespace tools {
namespace {

constexpr core::Duration kOldAfter = core::Duration::s(1);  // who delivers an entry so late is catching up

}  // namespace

void StallLines::on(const core::Record& record) {
  using core::Kind;
  const auto name = [&] { return scenario_.group.members.at(record.node).name; };
  if (record.kind == Kind::deliver || record.kind == Kind::snapshot) return on_delivery(record);
  if (record.kind == Kind::role && record.role == core::Role::leader) add(record.at, name() + " began to lead");
  if (record.kind == Kind::restart) add(record.at, name() + " restarted");
  if (record.kind == Kind::resume) add(record.at, name() + " resumed");
  if (record.kind != Kind::fault && record.kind != Kind::heal) return;
  const sim::FaultType& type = sim::type_of(record, scenario_);
  if (record.kind == Kind::fault && type.has(sim::effect::kEndOthers)) add(record.at, "the faults ended");
  if (record.kind == Kind::heal && !type.has(sim::effect::kStop | sim::effect::kPause))  // their nodes tell those
    add(record.at, "the fault `" + std::string{type.key} + "` ended");
}

void StallLines::on_delivery(const core::Record& record) {
  constexpr core::Duration kLongestBreak = core::Duration::s(5);  // within one time of catching up
  if (record.at - second_began_ >= kOldAfter) {
    old_ = std::exchange(recent_, delivered_);
    second_began_ = record.at;
  }
  delivered_ = std::max(delivered_, record.seq);
  if (record.seq > old_ || record.node >= catching_up_.size()) return;
  std::size_t& own = catching_up_[record.node];
  if (own == 0 || record.at - reliefs_[own - 1].at > kLongestBreak) {
    reliefs_.push_back({record.at, record.at, scenario_.group.members[record.node].name + " caught up", true});
    own = reliefs_.size();
  }
  reliefs_[own - 1].at = record.at;
}

// The last relief before the end. To catch up counts only if it has taken a while.
std::string StallLines::end_of(const Stall& stall) const {
  const Relief* last = nullptr;
  for (const Relief& relief : reliefs_) {
    const core::Instant at = std::min(relief.at, stall.to);
    if (at <= stall.from || relief.from > stall.to) continue;
    if (relief.is_catching_up && at - std::max(relief.from, stall.from) < kOldAfter) continue;
    if (last == nullptr || at >= std::min(last->at, stall.to)) last = &relief;
  }
  if (last == nullptr) return "";
  if (last->from != last->at) return ", while " + last->text;
  return ", until " + sim::in_seconds(stall.to - last->at) + " after " + last->text;
}

StoryLine StallLines::line_of(const Stall& stall) const {
  const sim::NodeTraits traits = node_traits(scenario_);
  const std::string text = (traits.serve_requests ? "no request was served for " : "nothing was acknowledged for ") +
                           sim::in_seconds(stall.length()) + ", from " + sim::in_seconds(stall.from);
  const std::string whose = stall.only_at.empty()
                                ? ""
                                : "; only clients of " + members_text(stall.only_at, scenario_.group) + " were waiting";
  return {stall.to, traits.answer, core::kNobody, text + (stall.has_ended ? end_of(stall) : " to the end") + whose};
}

}  // namespace tools
