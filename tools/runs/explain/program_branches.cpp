#include "tools/runs/explain/program_branches.hpp"

#include <algorithm>

#include "sim/base/text/excerpt.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/scenario/faults.hpp"
#include "sim/scenario/monitor_rules.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/rules.hpp"
#include "tools/runs/explain/carrying_messages.hpp"
#include "tools/runs/explain/completion.hpp"
#include "tools/runs/explain/deciding_messages.hpp"
#include "tools/runs/explain/final_state.hpp"
#include "tools/runs/explain/printed_exceptions.hpp"
#include "tools/runs/explain/step_text.hpp"
#include "tools/runs/trace/fault_text.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

void add_last(Branch& branch, const std::vector<RecordIndex>& records, std::size_t most) {
  branch.records.insert(records.end() - static_cast<std::ptrdiff_t>(std::min(most, records.size())), records.end());
}

bool tells_of_error(const std::string& line) {
  const auto has = [&](const char* word) { return line.find(word) != std::string::npos; };
  return std::ranges::any_of(std::array{"Traceback", "  File \"", "Exception", "Error", "ERROR", "panic", "FATAL"},
                             has);
}

// Of Rust, whose traces end with many frames of its own. The verdict has those that matter.
bool is_numbered_frame(const std::string& line) {
  const std::size_t number = line.find_first_not_of(' '), end = line.find_first_not_of("0123456789", number);
  const bool has_number = number > 0 && end > number && end != std::string::npos && line[end] == ':';
  return has_number || line.starts_with("             at ");
}

class ProgramBranches {
 public:
  ProgramBranches(const CausalGraph& graph, RecordIndex violation, core::Instant at, const sim::Scenario& scenario)
      : graph_{graph},
        violation_{violation},
        scenario_{scenario},
        end_{graph.last([&](const Record& r) { return r.at <= at; }, std::min(violation, graph.size())) + 1} {}

  // A fault without words of its own is told by the records of its nodes.
  [[nodiscard]] Branch disturbances() const {
    constexpr std::size_t kMostRoles = 12, kMostUses = 12;
    Branch branch{"What has disturbed the programs", kNoRecord, {}};
    std::vector<RecordIndex> roles, uses;
    for (RecordIndex index = 0; index < end_; ++index) {
      const Record& r = graph_.at(index);
      const bool of_fault = r.kind == Kind::fault || r.kind == Kind::heal;
      if (r.kind == Kind::role)
        roles.push_back(index);
      else if (sim::type_of(r).has(sim::effect::kUse))
        uses.push_back(index);
      else if (of_fault
                   ? !fault_text(r, scenario_).empty()
                   : std::ranges::count(std::array{Kind::start, Kind::restart, Kind::crash, Kind::pause, Kind::resume},
                                        r.kind) > 0)
        branch.records.insert(index);
    }
    add_last(branch, roles, kMostRoles);
    add_last(branch, uses, kMostUses);
    return branch;
  }

  // If there are many, of each type and node only the last few, so that frequent facts do not crowd out rare ones.
  [[nodiscard]] Branch facts() const {
    constexpr std::size_t kMany = 60;
    constexpr std::size_t kMostOfOneKind = 4;
    std::map<std::pair<core::Member, std::string>, std::vector<RecordIndex>> kinds;
    std::size_t all = 0;
    for (RecordIndex index = 0; index < end_; ++index) {
      const Record& r = graph_.at(index);
      if (r.kind != Kind::log || !r.more->text.starts_with(sim::kReports)) continue;
      kinds[{r.node, r.more->text.substr(0, r.more->text.find('{'))}].push_back(index);
      ++all;
    }
    Branch branch{"The facts that the monitor has got", kNoRecord, {}};
    for (const auto& [kind, records] : kinds) add_last(branch, records, all < kMany ? all : kMostOfOneKind);
    if (all > branch.records.size())
      branch.title += " (of each type and node the last few; `run --trace` has all " + std::to_string(all) + ")";
    return branch;
  }

  // TCP hides duplicates.
  [[nodiscard]] Branch message_faults() const {
    const std::size_t most = std::max<std::size_t>(4, scenario_.messages.size());
    std::vector<RecordIndex> lost, duplicated;
    for (RecordIndex index = 0; index < end_; ++index) {
      const Record& r = graph_.at(index);
      if (r.kind == Kind::drop && r.more != nullptr && r.more->text == "lost") lost.push_back(index);
      if (graph_.is_duplicate(index) && (!node_traits(scenario_).use_sockets || type_of_message(r) == "UDP"))
        duplicated.push_back(index);
    }
    Branch branch{"What the network has lost or duplicated", kNoRecord, {}};
    add_last(branch, lost, most);
    add_last(branch, duplicated, most);
    if (const std::size_t all = lost.size() + duplicated.size(); all > branch.records.size())
      branch.title += " (the last of " + std::to_string(all) + "; `shrink` finds those that matter)";
    return branch;
  }

  // If a new leader came between two deliveries that contradict each other, its election may be at fault.
  [[nodiscard]] RecordIndex election_between(const std::vector<RecordIndex>& evidence) const {
    if (evidence.empty() || graph_.at(evidence.back()).kind != Kind::deliver) return kNoRecord;
    return graph_.last([](const Record& r) { return r.kind == Kind::role && r.role == core::Role::leader; },
                       evidence.back(), evidence.front());
  }

  // For `send` records of one node: what it had last received and printed, and what it printed right afterwards.
  [[nodiscard]] Branch around(core::Member node, const std::set<RecordIndex>& sends) const {
    Branch branch{"What " + scenario_.group.members[node].name + " did when it sent that", kNoRecord, sends};
    for (const RecordIndex send : sends) add_context(branch, send);
    for (RecordIndex index = *sends.begin(); index < *sends.rbegin(); ++index)
      if (graph_.at(index).node == node && graph_.at(index).kind == Kind::restart) branch.records.insert(index);
    return branch;
  }

  // What its node last received, missed and printed, from `from` on.
  [[nodiscard]] Branch before(RecordIndex evidence, RecordIndex from) const {
    constexpr std::size_t kLastLines = 3, kMostErrors = 6;
    constexpr RecordIndex kMostAfter = 30;
    const bool is_told = evidence == violation_ || graph_.at(evidence).kind == Kind::answer;
    Branch branch = is_told
                        ? Branch{"Before record " + std::to_string(evidence), kNoRecord, {}}
                        : Branch{"Before " + cut(StepText{graph_, scenario_}.of(evidence), 100), evidence, {evidence}};
    std::map<Kind, std::vector<RecordIndex>> own;
    std::vector<RecordIndex> errors;
    for (RecordIndex index = from; index < std::min(evidence, end_); ++index) {
      const Record& r = graph_.at(index);
      if (r.node != graph_.at(evidence).node || (r.kind == Kind::log && is_numbered_frame(r.more->text))) continue;
      if (r.kind != Kind::recv || brings_data(r)) own[r.kind].push_back(index);
      if (r.kind == Kind::log && tells_of_error(r.more->text)) errors.push_back(index);
    }
    add_last(branch, own[Kind::recv], 1);
    add_last(branch, own[Kind::drop], 1);
    add_last(branch, own[Kind::log], kLastLines);
    add_last(branch, errors, kMostErrors);
    const Record& line = graph_.at(evidence);  // a forbidden one may begin a traceback
    for (RecordIndex index = evidence; line.kind == Kind::log && index < std::min(graph_.size(), evidence + kMostAfter);
         ++index)
      if (const Record& r = graph_.at(index);
          r.kind == Kind::log && r.node == line.node && r.at < line.at + core::Duration::ms(5))
        branch.records.insert(index);
    return branch;
  }

  [[nodiscard]] Branch last_lines(RecordIndex from) const {
    constexpr std::size_t kMostNodes = 9;
    Branch branch{"What each node printed last", kNoRecord, {}};
    std::map<core::Member, std::vector<RecordIndex>> lines;
    for (RecordIndex index = from; index < end_ && scenario_.group.size() <= kMostNodes; ++index)
      if (graph_.at(index).kind == Kind::log) lines[graph_.at(index).node].push_back(index);
    for (const auto& [node, own] : lines) add_last(branch, own, 2);
    return branch;
  }

  // Before the evidence, or else before the last line of a node that a command names. Of repeated ones, only the
  // newest.
  [[nodiscard]] Branch last_messages(const std::vector<RecordIndex>& evidence, std::size_t most) const {
    const auto is_line = [&](const Record& r) {
      return r.kind == Kind::log &&
             graph_.at(violation_).more->detail.find(scenario_.group.members[r.node].name) != std::string::npos;
    };
    const bool of_command = graph_.at(violation_).more->text == sim::kCommandRule;
    const RecordIndex until = !evidence.empty() ? evidence.back() : of_command ? graph_.last(is_line, end_) : end_;
    Branch branch{"The last messages that arrived", kNoRecord, {}};
    std::set<std::tuple<core::Member, core::Member, std::string>> seen;
    for (RecordIndex index = std::min(until, end_); index-- > 0 && seen.size() < most;)
      if (const Record& r = graph_.at(index);
          r.kind == Kind::recv && r.more != nullptr && seen.emplace(r.peer, r.node, r.more->fact).second)
        branch.records.insert(index);
    return branch;
  }

 private:
  void add_context(Branch& branch, RecordIndex send) const {
    constexpr int kLinesBefore = 3;
    const Record& sent = graph_.at(send);
    const auto is_line = [&](const Record& r) { return r.node == sent.node && r.kind == Kind::log; };
    const auto is_input = [&](const Record& r) { return r.node == sent.node && brings_data(r); };
    const auto is_question = [&](const Record& r) {
      return is_input(r) && r.peer == sent.peer && r.at + core::Duration::s(1) > sent.at;
    };
    if (const RecordIndex question = graph_.last(is_question, send); question != kNoRecord)
      branch.records.insert(question);
    RecordIndex line = graph_.last(is_line, send);
    for (int count = 0; count < kLinesBefore && line != kNoRecord; ++count) {
      branch.records.insert(line);
      line = graph_.last(is_line, line);
    }
    line = graph_.first(is_line, send);
    if (line < graph_.first(is_input, send) && graph_.at(line).at < sent.at + core::Duration::ms(5))
      branch.records.insert(line);
  }

  const CausalGraph& graph_;
  RecordIndex violation_;
  const sim::Scenario& scenario_;
  RecordIndex end_;  // of the records that may have led to it
};

bool names_its_exception(const std::string& rule) {
  return rule == "program-ended" || rule == "server-ended" || rule == "never";
}

// A branch for each record of the evidence, and then one for each sender of a deciding message.
void add_causes(std::vector<Branch>& branches, const ProgramBranches& finder, const CausalGraph& graph,
                const std::vector<RecordIndex>& evidence) {
  const RecordIndex election = finder.election_between(evidence);
  std::set<RecordIndex> effects{evidence.begin(), evidence.end()}, told;
  if (election != kNoRecord) effects.insert(election);
  std::map<core::Member, RecordIndex> told_until;
  std::map<core::Member, std::set<RecordIndex>> sends;
  for (const RecordIndex effect : effects) {
    const RecordIndex from = std::exchange(told_until[graph.at(effect).node], effect);
    Branch& branch = branches.emplace_back(finder.before(effect, from));
    if (effect == election) branch.evidence = kNoRecord;
    for (const RecordIndex message : deciding_messages(graph, effect, from)) {
      branch.records.insert(message);
      if (const RecordIndex send = first_transmission(graph, message); send != kNoRecord)
        sends[graph.at(send).node].insert(send);
    }
    told.insert(branch.records.begin(), branch.records.end());
  }
  for (const auto& [node, own] : sends) {
    Branch& branch = branches.emplace_back(finder.around(node, own));
    std::erase_if(branch.records, [&](RecordIndex index) { return told.contains(index); });
  }
}

}  // namespace

std::vector<Branch> program_branches(const CausalGraph& graph, RecordIndex violation, core::Instant at,
                                     const sim::Scenario& scenario) {
  constexpr std::size_t kManyMessages = 20, kFewMessages = 6;  // few beside those that carried the events
  const ProgramBranches finder{graph, violation, at, scenario};
  std::vector<Branch> branches{finder.disturbances(), finder.message_faults()};
  const std::vector<RecordIndex> evidence = completion_of(graph, violation, scenario).evidence;
  if (violation != kNoRecord && sim::is_monitor_rule(graph.at(violation).more->text))
    branches.insert(branches.begin(), finder.facts());
  if (violation == kNoRecord || !names_its_exception(graph.at(violation).more->text))
    branches.push_back(printed_exceptions(graph, at));
  if (!node_traits(scenario).use_sockets) branches.push_back(carrying_messages(graph, evidence, scenario));
  if (!node_traits(scenario).use_sockets && violation != kNoRecord && graph.at(violation).more->requests.empty())
    branches.push_back(finder.last_messages(evidence, branches.back().records.empty() ? kManyMessages : kFewMessages));
  add_causes(branches, finder, graph, evidence);
  if (violation != kNoRecord && graph.at(violation).more->text == sim::kNoRecovery)
    std::ranges::copy(final_state(graph, violation, scenario), std::back_inserter(branches));
  const bool has_line = !evidence.empty() && graph.at(evidence.back()).kind != Kind::answer;
  if (node_traits(scenario).are_observed && (!has_line || graph.at(evidence.back()).at < at))
    branches.push_back(finder.last_lines(has_line ? evidence.back() : 0));
  std::erase_if(branches, [](const Branch& branch) { return branch.records.empty(); });
  return branches;
}

}  // namespace tools
