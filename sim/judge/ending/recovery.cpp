#include "sim/judge/ending/recovery.hpp"

#include <algorithm>

#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/servers.hpp"
#include "sim/scenario/workloads.hpp"

namespace sim {
namespace {

constexpr const char* kNoRecovery = "no-recovery";
constexpr Duration kSlowestSync = Duration::ms(100);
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

// `what`: `no "read" succeeded`.
std::string text_of(const std::string& what, const Outages::Group& group) {
  const Outages::Outage& outage = *group.present;
  return what + (group.served ? " after " + in_seconds(*group.served) : "") + ", though " +
         std::to_string(outage.failures) + " were made from " + in_seconds(outage.first) + " to " +
         in_seconds(outage.to);
}

std::string quoted(const std::string& type) {
  return '"' + type + '"';
}

}  // namespace

void RecoveryChecker::on(const core::Record& record) {
  if (!scenario_.test || sets_up(record.id) || record.more == nullptr) return;
  if (record.kind == core::Kind::answer) {
    outages_.on_answer(record);
    in_majority_.on_answer(record);
    return;
  }
  outages_.on_request(record, exemption(), key_in(record, *scenario_.test));
  in_majority_.on_request(
      record, connectivity_.reaches_quorum(record.node) ? std::nullopt : std::optional{Exemption::no_quorum});
}

void RecoveryChecker::on_disturbance(const core::Record& record) {
  if (!has_clients(scenario_)) return;
  if (!overdue_outage()) outages_.excuse(time_excused_by(record, scenario_), record.at);
  outages_.doubt();
  disturbed_ = record.at;
  if (record.kind == core::Kind::fault && record.number < scenario_.faults.size())
    longest_jump_ = std::max(longest_jump_, jump_of(scenario_.faults[record.number]));
  if (!trouble_) trouble_since_ = record.at;
  longest_trouble_ = std::max(longest_trouble_, record.at - trouble_since_);
  trouble_.reset();
  has_bad_network_ = false;
  for (Member node = 0; node < scenario_.group.size(); ++node)
    if (conditions_.has_disk_fault(node) || conditions_.sync(node) > kSlowestSync) trouble_ = Exemption::slow_node;
  note_removals(record);
  if (connectivity_.live_nodes().minus(removed_).count() + removed_.count() < scenario_.group.size() ||
      !connectivity_.all_open()) {
    trouble_ = Exemption::no_quorum;
  } else if (!links_are_usable(connectivity_, conditions_)) {
    has_bad_network_ =
        !trouble_ && connectivity_.all_direct() && !conditions_.any_troubled() && connectivity_.any_majority();
    trouble_ = Exemption::bad_link;
  }
  if (overtime_) end_trouble_of_network(record.at);
}

// A group may need all its members, but not one that it was told to remove.
void RecoveryChecker::note_removals(const core::Record& record) {
  if (record.kind == core::Kind::restart) removed_.erase(record.node);
  if (record.kind != core::Kind::fault || !type_of(record).has(effect::kRemove)) return;
  for (const Member node : record.more->nodes) removed_.insert(node);
}

void RecoveryChecker::begin_overtime(core::Instant at) {
  overtime_ = true;
  outages_.begin_overtime(at);
  end_trouble_of_network(at);
}

// The run makes the links good: see Undecided.
void RecoveryChecker::end_trouble_of_network(core::Instant at) {
  if (!has_bad_network_) return;
  longest_trouble_ = std::max(longest_trouble_, at - trouble_since_);
  trouble_.reset();
}

std::optional<Exemption> RecoveryChecker::exemption() const {
  return connectivity_.any_majority() ? trouble_ : Exemption::no_quorum;
}

// Retries that back off, as those of TCP, may stay silent for as long as the faults have lasted. And a node may wait
// until its clock has made up for a jump.
Duration RecoveryChecker::limit() const {
  const Duration restart = scenario_.servers ? scenario_.servers->restart_after.value_or(Duration{}) : Duration{};
  const Duration faults = std::max(longest_trouble_, overtime_ ? longest_jump_ : Duration{});
  return std::max(scenario_.expect.settle, Duration::s(15)) + std::min(faults, Duration::s(120)) + restart;
}

bool RecoveryChecker::is_overdue(const Outages::Group& group) const {
  const std::optional<Outages::Outage>& outage = group.present;
  return outage && outage->length() > limit() &&
         (overtime_ ? outage->in_overtime >= kLeastInOvertime : outage->failures >= kLeastFailures);
}

// Followers may ignore their clients, but then all of them do, and always have.
bool RecoveryChecker::is_silent_by_design(const OfType& type) const {
  const auto answers = [](const auto& node) { return node.second.answers.is_well(); };
  return may_have_leader(*scenario_.test) && !type.is_shared && std::ranges::count_if(type.nodes, answers) <= 1;
}

// Without its final read, nothing shows what a node has lost. A server may refuse all the same, as one that is fenced.
bool RecoveryChecker::must_serve(const std::string& name, const OfType& type, const Outages::AtNode& node) const {
  const std::string& test = scenario_.test->test;
  return name == kFinalRead && reads_at_end(test) && !node_traits(scenario_).use_sockets &&
         (has_model(test, DataModel::broadcast) || type.is_duty_of(node));
}

// While one node fails a type, all are asked, since their answers tell whether that is by design.
Questions RecoveryChecker::questions() const {
  Questions all;
  for (const auto& [name, type] : outages_.types()) {
    if (!type.service.served) continue;  // `nothing-answered` judges that
    const bool may_be_silent = is_silent_by_design(type);
    const auto is_failing = [&](const auto& named) {
      const Outages::AtNode& node = named.second;
      if (removed_.has(named.first)) return false;
      return must_serve(name, type, node) ? node.service.present.has_value() : node.answers.present && !may_be_silent;
    };
    const bool asks_all = !type.service.is_well() || std::ranges::any_of(type.nodes, is_failing);
    for (const auto& [member, node] : type.nodes) {
      const bool is_open = node.answers.is_untried() || (node.open > 0 && !node.answers.present);
      if (removed_.has(member)) continue;
      if (asks_all || is_open)
        all.insert({member, name});
      else if (!node.keys.empty() && !may_be_silent)
        all.insert({member, name, node.keys.begin()->first});
    }
  }
  return all;
}

Undecided RecoveryChecker::undecided() const {
  if (!has_served() || overdue_outage()) return {};
  if (std::ranges::count(scenario_.expect.tolerated, kNoRecovery) > 0) return {};
  if (exemption() && !has_bad_network_) return {.questions = {}, .awaits_calm = true};
  return {.questions = questions(), .needs_good_network = has_bad_network_};
}

// A single node is judged only in overtime, since the load may ask it too rarely.
std::optional<RecoveryChecker::Overdue> RecoveryChecker::overdue_outage() const {
  for (const auto& [name, type] : outages_.types())
    if (type.service.served && is_overdue(type.service))
      return Overdue{"no " + quoted(name) + " succeeded", &type.service};
  for (const auto& [name, type] : outages_.types()) {
    if (!overtime_ || !type.service.is_well()) continue;
    for (const auto& [member, node] : type.nodes) {
      if (removed_.has(member)) continue;
      if (is_overdue(node.answers) && !is_silent_by_design(type))
        return Overdue{Names{scenario_.group}.of(member) + " answered no " + quoted(name), &node.answers};
      if (is_overdue(node.service) && must_serve(name, type, node))
        return Overdue{Names{scenario_.group}.of(member) + " served no " + quoted(name), &node.service};
      for (const auto& [key, requests] : node.keys)
        if (is_overdue(requests) && !is_silent_by_design(type))
          return Overdue{Names{scenario_.group}.of(member) + " answered no " + quoted(name) + " of key " + key,
                         &requests};
    }
  }
  return std::nullopt;
}

void RecoveryChecker::end(core::Instant at, Findings& findings) {
  const std::optional<Overdue> outage = violated_ ? std::nullopt : overdue_outage();
  if (!outage) return;
  violated_ = true;
  findings.add({kNoRecovery, at,
                text_of(outage->what, *outage->group) + " with no fault in force; recovery may take " +
                    in_seconds(limit()) + "; " + outage->group->present->last->text(scenario_.group)});
}

// A node may refuse by design, and a group may need all its nodes. A former leader that refuses is not worth a note.
std::optional<std::string> RecoveryChecker::allowed_outage() const {
  const auto is_long = [&](const Outages::Group& group) { return group.present && group.present->length() > limit(); };
  for (const auto& [name, type] : in_majority_.types()) {
    for (const auto& [member, node] : type.nodes) {
      if (removed_.has(member) || !type.service.served) continue;
      const bool is_notable = is_long(node.answers) || type.is_duty_of(node) || is_long(type.service);
      if (is_notable && is_long(node.service))
        return text_of(Names{scenario_.group}.of(member) + " served no " + quoted(name), node.service);
    }
  }
  return std::nullopt;
}

std::string RecoveryChecker::why_undecided() const {
  if (std::ranges::count(scenario_.expect.tolerated, kNoRecovery) > 0) return "the file tolerates it";
  if (!has_served()) return "no request was served";
  if (!exemption()) return "the run was ended before each node was asked";
  BitSet stopped;
  for (Member node = 0; node < scenario_.group.size(); ++node)
    if (!connectivity_.live_nodes().has(node) && !removed_.has(node)) stopped.insert(node);
  const std::string end_it = "; needs `for: 5s` in that fault";
  if (stopped.count() == 0 && exemption() == Exemption::slow_node)
    return scenario_.disk_latency && !any_fault(scenario_, effect::kDisk)
               ? "the disks are slow; needs a `disk.latency` of at most " + in_seconds(kSlowestSync)
               : "a disk is slow or fails to the end" + end_it;
  if (stopped.count() == 0 && connectivity_.all_open()) return "an item of `messages` with `nth: all` acts to the end";
  const std::string cause =
      stopped.count() > 0 ? "the run ends without " + Names{scenario_.group}.of(stopped) : "a link is cut to the end";
  const auto is_shared = [](const auto& type) { return type.second.is_shared; };
  const bool all_serve = std::ranges::any_of(outages_.types(), is_shared);  // followers that refuse would fail it
  const bool may_limit = all_serve && connectivity_.any_majority() && !scenario_.expect.available_within;
  return cause + end_it + (may_limit ? ", or `available_within: 15s` under `expect`" : "");
}

bool RecoveryChecker::has_served() const {
  return std::ranges::any_of(outages_.types(), [](const auto& type) { return type.second.service.served.has_value(); });
}

// A run that has failed has no overtime, and needs no word on what that would have shown.
void RecoveryChecker::add_to(Judgement& judgement) const {
  if (!has_clients(scenario_) || violated_) return;
  const bool recovered = has_served() && !exemption() && questions().empty();
  if (!recovered && !judgement.passed) return;
  judgement.rules.push_back({.name = kNoRecovery,
                             .judged = recovered ? outages_.judged() : 0,
                             .skipped = outages_.skipped(),
                             .why = recovered ? "" : why_undecided(),
                             .is_about_end = true});
  if (const std::optional<std::string> outage = allowed_outage(); outage && !scenario_.expect.available_within)
    judgement.notes.push_back(
        {"a node has stopped serving; " + *outage +
             " while it reached a majority. If that is not by design, set `expect.available_within`",
         Note::Kind::stopped_node});
}

}  // namespace sim
