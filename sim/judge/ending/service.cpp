#include "sim/judge/ending/service.hpp"

#include <algorithm>

#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/workloads.hpp"

namespace sim {
namespace {

constexpr std::uint64_t kLeastInOvertime = 5;  // failures; a node that does not retry has fewer by lost messages

bool may_have_leader(const TestLoad& test) {
  using enum DataModel;
  const DataModel model = workload_named(test.test).model;
  return model == registers || model == txn_lists || model == txn_registers || model == events || model == locks;
}

// The clients of lin-kv move on from key to key, and so would leave one behind whose lock is never released.
std::string key_in(const core::Record& request, const TestLoad& test) {
  constexpr std::string_view kKey = "\"key\":";
  const std::string& body = request.more->fact;
  const std::size_t at = has_model(test.test, DataModel::registers) ? body.find(kKey) : std::string::npos;
  if (at == std::string::npos) return "";
  const std::size_t begin = at + kKey.size(), end = body.find_first_not_of("0123456789", begin);
  return body[end] == ',' || body[end] == '}' ? body.substr(begin, end - begin) : "";
}

std::string quoted(const std::string& type) {
  return '"' + type + '"';
}

}  // namespace

bool has_bad_disk(Member node, const Conditions& conditions) {
  constexpr Duration kSlowestSync = Duration::ms(100);
  return conditions.has_disk_fault(node) || conditions.sync(node) > kSlowestSync;
}

void Service::on(const core::Record& record) {
  if (sets_up(record.id) || record.more == nullptr) return;
  if (record.kind == core::Kind::answer) return outages_.on_answer(record);
  outages_.on_request(record, owed_type(record.more->detail, record.more->fact), exemption(),
                      key_in(record, *run_.scenario.test));
}

void Service::on_disturbance(const core::Record& record) {
  const Scenario& scenario = run_.scenario;
  if (outage_beyond(limit()).empty()) outages_.excuse(time_excused_by(record, scenario), record.at);
  outages_.doubt();
  if (record.kind == core::Kind::fault && record.number < scenario.faults.size())
    longest_jump_ = std::max(longest_jump_, jump_of(scenario.faults[record.number]));
  if (!trouble_) trouble_since_ = record.at;
  longest_trouble_ = std::max(longest_trouble_, record.at - trouble_since_);
  trouble_.reset();
  asked_ = run_.connectivity.live_nodes().minus(run_.removed);
  if (asked_.any([&](std::size_t node) { return has_bad_disk(static_cast<Member>(node), run_.conditions); }))
    trouble_ = Exemption::slow_node;
  if (asked_.count() + run_.removed.count() < scenario.group.size() || !run_.connectivity.all_open())
    trouble_ = Exemption::no_quorum;
  else if (!links_are_usable(run_.connectivity, run_.conditions))
    trouble_ = Exemption::bad_link;
}

void Service::demand_of(const BitSet& nodes, core::Instant at) {
  if (nodes.count() == 0) {
    trouble_ = trouble_.value_or(Exemption::no_quorum);
    return;
  }
  asked_ = nodes;
  if (trouble_) longest_trouble_ = std::max(longest_trouble_, at - trouble_since_);
  trouble_.reset();
}

void Service::begin_overtime(core::Instant at) {
  overtime_ = true;
  outages_.begin_overtime(at);
}

std::optional<Exemption> Service::exemption() const {
  return run_.connectivity.any_majority() ? trouble_ : Exemption::no_quorum;
}

// Retries that back off, as those of TCP, may stay silent for as long as the faults have lasted. And a node may wait
// until its clock has made up for a jump.
Duration Service::limit() const {
  const Scenario& scenario = run_.scenario;
  const Duration restart = scenario.servers ? scenario.servers->restart_after.value_or(Duration{}) : Duration{};
  const Duration faults = std::max(longest_trouble_, overtime_ ? longest_jump_ : Duration{});
  return std::max(scenario.expect.settle, Duration::s(15)) + std::min(faults, Duration::s(120)) + restart;
}

bool Service::lasts_beyond(Duration limit, const Outages::Group& group) const {
  const std::optional<Outages::Outage>& outage = group.present;
  return outage && outage->length() > limit &&
         (overtime_ ? outage->in_overtime >= kLeastInOvertime : outage->failures >= kLeastFailures);
}

// Followers may ignore their clients, but then all of them do, and always have.
bool Service::is_silent_by_design(const OfType& type) const {
  const auto answers = [&](const auto& node) { return asked_.has(node.first) && node.second.answers.is_well(); };
  return may_have_leader(*run_.scenario.test) && !type.is_shared && std::ranges::count_if(type.nodes, answers) <= 1;
}

// As a `cas` by registers that have no consensus. Some type is always owed.
bool Service::is_refused_by_design(const OfType& type) const {
  const auto is_owed = [&](const auto& other) { return !outages_.is_mostly_refused(other.second); };
  return outages_.is_mostly_refused(type) && std::ranges::any_of(outages_.types(), is_owed);
}

// Without its final read, nothing shows what a node of a broadcast has lost. A server may refuse all the same, as one
// that is fenced.
bool Service::must_serve(const std::string& name, const OfType& type, const Outages::AtNode& node) const {
  if (node_traits(run_.scenario).use_sockets || is_refused_by_design(type)) return false;
  return type.is_duty_of(node) || (name == kFinalRead && has_model(run_.scenario.test->test, DataModel::broadcast));
}

// While one node fails a type, all are asked, since their answers tell whether that is by design.
Questions Service::questions() const {
  Questions all;
  for (const auto& [name, type] : outages_.types()) {
    if (!type.service.served) continue;  // `nothing-answered` judges that
    const bool may_be_silent = is_silent_by_design(type);
    const auto is_failing = [&](const auto& named) {
      const Outages::AtNode& node = named.second;
      if (!asked_.has(named.first)) return false;
      return must_serve(name, type, node) ? node.service.present.has_value() : node.answers.present && !may_be_silent;
    };
    const bool is_served = type.service.is_well() || is_refused_by_design(type);
    const bool asks_all = !is_served || std::ranges::any_of(type.nodes, is_failing);
    asked_.each([&](std::size_t index) {
      const auto member = static_cast<Member>(index);
      const auto node = type.nodes.find(member);
      if (node == type.nodes.end()) {  // the load has never asked it, but it may be the new leader
        if (!is_served) all.insert({member, name});
      } else if (const Outages::AtNode& known = node->second;
                 asks_all || known.answers.is_untried() || (known.open > 0 && !known.answers.present)) {
        all.insert({member, name});
      } else if (!known.keys.empty() && !may_be_silent) {
        all.insert({member, name, known.keys.begin()->first});
      }
    });
  }
  return all;
}

// A type has stopped only if it has at each node, since the load may never have asked the leader for it. A single node
// is judged only in overtime, since the load may ask it too rarely.
std::string Service::outage_beyond(Duration limit) const {
  const auto has_stopped = [&](const auto& node) {
    return !asked_.has(node.first) || lasts_beyond(limit, node.second.service);
  };
  for (const auto& [name, type] : outages_.types())
    if (type.service.served && lasts_beyond(limit, type.service) && std::ranges::all_of(type.nodes, has_stopped) &&
        !is_refused_by_design(type))
      return text_of("no " + quoted(name) + " succeeded", type.service);
  for (const auto& [name, type] : outages_.types()) {
    if (!overtime_ || !type.service.served || !(type.service.is_well() || is_refused_by_design(type))) continue;
    for (const auto& named : type.nodes)
      if (std::string text = outage_of_node(limit, name, type, named.first); !text.empty()) return text;
  }
  return "";
}

std::string Service::outage_of_node(Duration limit, const std::string& name, const OfType& type, Member member) const {
  if (!asked_.has(member)) return "";
  const Outages::AtNode& node = type.nodes.at(member);
  const auto failed = [&](const char* verb) { return Names{run_.scenario.group}.of(member) + verb + quoted(name); };
  if (lasts_beyond(limit, node.answers) && !is_silent_by_design(type))
    return text_of(failed(" answered no "), node.answers);
  if (lasts_beyond(limit, node.service) && must_serve(name, type, node))
    return text_of(failed(" served no "), node.service);
  for (const auto& [key, requests] : node.keys)
    if (lasts_beyond(limit, requests) && !is_silent_by_design(type))
      return text_of(failed(" answered no ") + " of key " + key, requests);
  return "";
}

// `what`: `no "read" succeeded`.
std::string Service::text_of(const std::string& what, const Outages::Group& group) const {
  const Outages::Outage outage = group.present.value_or(Outages::Outage{});
  return what + (group.served ? " after " + in_seconds(*group.served) : "") + ", though " +
         std::to_string(outage.failures) + " were made from " + in_seconds(outage.first) + " to " +
         in_seconds(outage.to) + "; " + outage.last->text(run_.scenario.group);
}

bool Service::has_served() const {
  return std::ranges::any_of(outages_.types(), [](const auto& type) { return type.second.service.served.has_value(); });
}

}  // namespace sim
