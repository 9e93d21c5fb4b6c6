#include "tools/runs/report/waits_text.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/base/text/group_text.hpp"
#include "sim/judge/verdict/names.hpp"
#include "tools/runs/report/open_ends.hpp"

namespace tools {
namespace {

using Unanswered = ClientWaits::Unanswered;
using State = Unanswered::State;

double in_s(core::Duration time) {
  return static_cast<double>(time.ns) / static_cast<double>(core::Duration::s(1).ns);
}
double in_s(core::Instant at) {
  return in_s(at - core::Instant{});
}

// Most waits are shorter than the three decimals of a second show.
std::string wait_text(core::Duration time) {
  const std::int64_t tenths = (time.ns + 50'000) / 100'000;  // of a millisecond
  if (time >= core::Duration::s(1)) return sim::in_seconds(time);
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " ms";
}

// Null: the judge has no excuse for these.
const sim::Excuse* excuse_for(const Unanswered& events, const sim::Judgement& judgement) {
  const auto excuse = std::ranges::find(judgement.excuses, events.node, &sim::Excuse::node);
  return events.state != State::waiting || excuse == judgement.excuses.end() ? nullptr : &*excuse;
}

// Nodes whose events are unanswered for the same reason.
struct Alike {
  State state = State::waiting;
  const sim::Excuse* excuse = nullptr;
  std::vector<core::Member> nodes{};
  std::uint64_t count = 0;
  core::Duration longest{};

  [[nodiscard]] std::pair<std::string_view, std::string_view> why() const {
    if (excuse == nullptr) return {};
    return {name_of(excuse->exemption), excuse->why};
  }
};

std::vector<Alike> by_reason(const Result& result) {
  std::vector<Alike> all;
  for (const Unanswered& events : result.waits->unanswered) {
    const Alike none{events.state, excuse_for(events, result.outcome.judgement)};
    const auto is_same = [&](const Alike& one) { return one.state == none.state && one.why() == none.why(); };
    auto alike = std::ranges::find_if(all, is_same);
    if (alike == all.end()) alike = all.insert(alike, none);
    alike->nodes.push_back(events.node);
    alike->count += events.count;
    alike->longest = std::max(alike->longest, events.longest);
  }
  return all;
}

std::string text_of(const Alike& alike, const core::Config& group) {
  const std::string text = std::to_string(alike.count) + " at " + members_text(alike.nodes, group);
  if (alike.state == State::crashed) return text + ", which crashed";
  std::string wait = text + ", waiting for up to " + sim::in_seconds(alike.longest);
  if (alike.state == State::behind_disk) return wait + " for a disk that is slow or hangs";
  if (alike.excuse == nullptr) return wait;
  const auto [exemption, why] = alike.why();
  return wait + " (`progress` excuses that as " + std::string{exemption} + ": " + std::string{why} + ")";
}

std::string stalls_text(const ClientWaits& waits) {
  core::Duration in_all;
  for (const Stall& stall : waits.stalls) in_all = in_all + stall.length();
  const bool is_one = waits.stalls.size() == 1;
  const std::string all =
      is_one ? "" : " (" + sim::counted(waits.stalls.size(), "stall") + ", " + sim::in_seconds(in_all) + " in all)";
  if (!waits.stalls.back().has_ended) return "nobody served " + to_the_end(waits.stalls.back().from) + all;
  return (is_one ? "nobody served for " : "nobody served for up to ") + sim::in_seconds(waits.longest_stall) + all;
}

// Those that outlast the stalls of the whole group; nodes with about the same length together.
void add_stalls_of_nodes(const ClientWaits& waits, const core::Config& group, std::vector<std::string>& parts) {
  const auto is_told = [&](const Stall& stall) { return stall.length() > waits.longest_stall + waits.long_from; };
  const auto end = std::ranges::find_if_not(waits.stalls_of_nodes, is_told);
  for (auto first = waits.stalls_of_nodes.begin(), next = first; first != end; first = next) {
    std::vector<core::Member> nodes;
    for (; next != end && first->length() - next->length() <= first->length() / 10; ++next)
      nodes.push_back(next->only_at.front());
    std::ranges::sort(nodes);
    parts.push_back(members_text(nodes, group) + " served nobody for " + (nodes.size() > 1 ? "up to " : "") +
                    sim::in_seconds(first->length()));
  }
}

}  // namespace

std::string waits_text(const Result& result) {
  const ClientWaits& waits = *result.waits;
  std::vector<std::string> parts;
  if (waits.answered.count() > 0) {
    const auto quantile = [&](std::uint64_t per_mille) {  // which is rounded up
      return wait_text(std::min(waits.answered.quantile(per_mille), waits.longest->length));
    };
    parts.push_back("median " + quantile(500) + ", p99 " + quantile(990));
  }
  if (waits.longest) {
    const char* const gave_up = result.job.scenario->test ? " until the timeout" : " until its client gave up";
    const std::string& node = result.job.scenario->group.members.at(waits.longest->node).name;
    parts.push_back("longest " + wait_text(waits.longest->length) + ", at " + node +
                    (waits.longest->saw_crash ? " across its crash" : "") + (waits.longest->timed_out ? gave_up : ""));
  }
  if (waits.for_first_leader > core::Duration{})
    parts.push_back(sim::in_seconds(waits.for_first_leader) + " for the first leader");
  if (!waits.stalls.empty()) parts.push_back(stalls_text(waits));
  add_stalls_of_nodes(waits, result.job.scenario->group, parts);
  if (waits.turned_away > 0) parts.push_back(std::to_string(waits.turned_away) + " turned away");
  if (waits.timed_out > 0 && !result.job.scenario->test) parts.push_back(std::to_string(waits.timed_out) + " given up");
  std::string text;
  for (const std::string& part : parts) text.append(text.empty() ? "" : "; ").append(part);
  return text;
}

std::string unanswered_text(const Result& result) {
  std::string text;
  for (const Alike& alike : by_reason(result))
    if (alike.state == State::crashed || alike.longest > result.waits->long_from)
      text.append(text.empty() ? "" : "; ").append(text_of(alike, result.job.scenario->group));
  return text;
}

Json waits_json(const Result& result) {
  constexpr std::array kStates{"waiting", "behind_disk", "crashed"};
  const ClientWaits& waits = *result.waits;
  const auto name = [&](core::Member node) { return result.job.scenario->group.members.at(node).name; };
  Json json{{"longest_wait", nullptr},
            {"longest_node_stall", nullptr},
            {"node_stalls", Json::array()},
            {"stalls", Json::array()},
            {"unanswered", Json::array()}};
  if (const auto& wait = waits.longest)
    json["longest_wait"] = {{"node", name(wait->node)}, {"from_s", in_s(wait->from)}, {"length_s", in_s(wait->length)}};
  for (const Stall& own : waits.stalls_of_nodes) {
    const Json stall{{"node", name(own.only_at.front())}, {"from_s", in_s(own.from)}, {"length_s", in_s(own.length())}};
    if (json["longest_node_stall"].is_null()) json["longest_node_stall"] = stall;
    if (own.length() > waits.long_from) json["node_stalls"].push_back(stall);
  }
  for (const Stall& stall : waits.stalls)
    json["stalls"].push_back({{"from_s", in_s(stall.from)}, {"to_s", in_s(stall.to)}, {"ended", stall.has_ended}});
  for (const Unanswered& events : waits.unanswered) {
    const sim::Excuse* const excuse = excuse_for(events, result.outcome.judgement);
    json["unanswered"].push_back({{"node", name(events.node)},
                                  {"count", events.count},
                                  {"state", kStates.at(static_cast<std::size_t>(events.state))},
                                  {"longest_s", events.state == State::crashed ? Json() : Json(in_s(events.longest))},
                                  {"excused", excuse == nullptr ? Json() : Json(name_of(excuse->exemption))}});
  }
  return json;
}

}  // namespace tools
