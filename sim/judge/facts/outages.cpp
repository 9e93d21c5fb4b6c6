#include "sim/judge/facts/outages.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/link_kinds.hpp"
#include "sim/scenario/workloads.hpp"

namespace sim {
namespace {

// A clock that has jumped is wrong for good, but deadlines by it move only by the jump.
Duration length_of(const Fault& fault) {
  const auto* clock = std::get_if<ClockFault>(&fault.action);
  const bool only_jumps = clock != nullptr && !clock->drift_ppm;
  return fault.lasts.value_or(only_jumps ? jump_of(fault) : Duration::forever());
}

// With error 0, an adapter or a proxy says that it has got no answer itself.
bool is_refusal(const core::Record& answer) {
  return error_code(answer).value_or(0) != 0;
}

}  // namespace

std::optional<int> error_code(const core::Record& answer) {
  constexpr std::string_view kCode = "\"code\":";
  if (answer.more->detail != "error") return std::nullopt;
  const std::string& body = answer.more->fact;
  int code = 0;
  if (const std::size_t at = body.find(kCode); at != std::string::npos)
    std::from_chars(body.data() + at + kCode.size(), body.data() + body.size(), code);
  return code;
}

bool sets_up(core::EventId request) {
  return request.origin == core::EventId::asked_by(0, 0).origin;
}

bool is_served(const core::Record& record) {
  if (record.kind != core::Kind::answer || record.more == nullptr || sets_up(record.id)) return false;
  const std::optional<int> code = error_code(record);
  return code ? std::ranges::count(kErrorsAboutData, *code) > 0 : !record.more->fact.empty();
}

std::string last_failure_text(const std::string& request, const std::string& node, core::Instant at, Duration waited,
                              const std::string& answer) {
  constexpr std::size_t kMost = 200;
  return "the last, " + tools::cut(request, kMost) + " to " + node + " at " + in_seconds(at) + ", " +
         (answer.empty() ? "timed out after " + in_seconds(waited) : "got " + tools::cut(answer, kMost));
}

Duration jump_of(const Fault& fault) {
  const auto* clock = std::get_if<ClockFault>(&fault.action);
  return clock == nullptr ? Duration{} : std::max(clock->step, Duration{} - clock->step);
}

Duration time_excused_by(const core::Record& disturbance, const Scenario& scenario) {
  constexpr std::int64_t kTimesItsLength = 10;
  const core::Kind kind = disturbance.kind;
  if (kind == core::Kind::pause || kind == core::Kind::resume) return {};  // their fault has records too
  const bool of_fault = kind == core::Kind::fault || kind == core::Kind::heal;
  if (!of_fault || disturbance.number >= scenario.faults.size()) return Duration::forever();
  const Duration lasts = length_of(scenario.faults[disturbance.number]);
  return std::min(lasts, Duration::forever() / kTimesItsLength) * kTimesItsLength;
}

bool links_are_usable(const Connectivity& connectivity, const Conditions& conditions) {
  bool usable = connectivity.all_direct() && !conditions.any_troubled();
  for (const Component& component : connectivity.components()) {
    component.members.each([&](std::size_t a) {
      component.members.each([&](std::size_t b) {
        if (!usable || a >= b) return;
        usable = conditions.between(static_cast<Member>(a), static_cast<Member>(b)).is_as_good_as(kUsableLink);
      });
    });
  }
  return usable;
}

std::string Outages::Failed::text(const core::Config& group) const {
  return last_failure_text(request, Names{group}.of(node), begin, end - begin, answer);
}

void Outages::each_group(const auto& visit) {
  for (auto& named : nodes_) visit(named.second);
  for (auto& [name, type] : types_) {
    visit(type.service);
    for (auto& [member, node] : type.nodes) {
      visit(node.service);
      visit(node.answers);
      for (auto& named : node.keys) visit(named.second);
    }
  }
}

void Outages::on_request(const core::Record& record, const std::string& type_name, std::optional<Exemption> exemption,
                         std::string key) {
  const auto [type, is_new_type] = types_.try_emplace(type_name);
  if (nodes_.try_emplace(record.node).second)
    for (auto& named : types_) named.second.nodes.try_emplace(record.node);
  if (is_new_type)
    for (const auto& named : nodes_) type->second.nodes.try_emplace(named.first);
  ++type->second.nodes.at(record.node).open;
  open_.insert_or_assign(record.id,
                         Request{&type->second, record.node, record.at, exemption, std::move(key), record.more->fact});
}

void Outages::on_answer(const core::Record& record) {
  constexpr std::uint32_t kTurnsOfPeers = 4;  // no leadership moves so often without a failed request
  auto found = open_.extract(record.id);
  if (found.empty()) return;
  Request& request = found.mapped();
  if (request.exemption)
    skipped_.add(*request.exemption);
  else
    ++judged_;
  const auto served = is_served(record) ? std::optional{record.at} : std::nullopt;
  if (!served)
    request.failed = std::make_shared<const Failed>(
        Failed{request.node, request.begin, record.at, std::move(request.body), record.more->fact});
  OfType& type = *request.type;
  AtNode& node = type.nodes.at(request.node);
  --node.open;
  add(nodes_.at(request.node), request, served, 1);
  add(type.service, request, served, kLeastFailures);
  add(node.service, request, served, kLeastFailures);
  const auto answered = is_refusal(record) ? std::optional{record.at} : served;
  add(node.answers, request, answered, kLeastFailures);
  if (answered) node.keys.erase(request.key);
  if (!answered && !request.key.empty()) add(node.keys[request.key], request, std::nullopt, kLeastFailures);
  count_habit(type, node, record, request);
  if (!served) {
    type.turns = 0;
    type.last_server = core::kNobody;
    return;
  }
  if (type.last_server != core::kNobody && type.last_server != request.node) ++type.turns;
  type.last_server = request.node;
  type.is_shared = type.is_shared || type.turns >= kTurnsOfPeers;
}

// Refusals before the first service are those of a group that starts.
void Outages::count_habit(OfType& type, AtNode& node, const core::Record& answer, const Request& request) {
  const bool served = is_served(answer);
  if (served && !error_code(answer)) type.has_succeeded = true;
  if (served && habits_ == Habits::unknown) habits_ = Habits::counted;
  if (habits_ != Habits::counted || request.exemption) return;
  if (served || is_refusal(answer)) node.served_more += served ? 1 : -1;
}

bool Outages::is_mostly_refused(const OfType& type) const {
  const auto has_refused = [](const auto& node) { return node.second.served_more < 0; };
  return !type.has_succeeded || (habits_ == Habits::known && std::ranges::all_of(type.nodes, has_refused));
}

void Outages::add(Group& group, const Request& request, std::optional<core::Instant> served,
                  std::uint64_t least_failures) {
  if (served) {
    group.served = served;
    group.is_confirmed = group.is_confirmed || !request.exemption;
    group.present.reset();
  }
  if (served || request.exemption || request.begin < group.served.value_or(core::Instant{})) return;
  if (!group.present) group.present = Outage{request.begin, request.begin, request.begin};
  Outage& outage = *group.present;
  outage.first = std::min(outage.first, request.begin);
  if (!overtime_) outage.from = std::min(outage.from, request.begin);
  outage.to = std::max(outage.to, request.begin);
  ++outage.failures;
  outage.last = request.failed;
  if (overtime_) ++outage.in_overtime;
  if (outage.failures >= least_failures && outage.length() > group.longest.length()) group.longest = outage;
}

void Outages::excuse(Duration time, core::Instant now) {
  if (time == Duration{}) return;
  for (auto& [id, request] : open_)
    if (!request.exemption && now - request.begin <= time) request.exemption = Exemption::settling;
  each_group([&](Group& group) {
    std::optional<Outage>& outage = group.present;
    if (outage && now - outage->from <= time) outage.reset();
    if (outage) outage->from = outage->from + time;
  });
}

void Outages::doubt() {
  if (habits_ == Habits::counted) habits_ = Habits::known;
  each_group([](Group& group) { group.is_confirmed = false; });
}

// Nobody knows what the nodes would have answered since the load has ended.
void Outages::begin_overtime(core::Instant now) {
  overtime_ = true;
  each_group([&](Group& group) {
    if (!group.present) return;
    group.present->from = now - group.present->length();
    group.present->to = now;
  });
}

}  // namespace sim
