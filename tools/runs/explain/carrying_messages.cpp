#include "tools/runs/explain/carrying_messages.hpp"

#include <cctype>
#include <map>
#include <set>

#include "sim/base/text/group_text.hpp"
#include "sim/judge/verdict/names.hpp"
#include "tools/runs/explain/step_text.hpp"

namespace tools {
namespace {

// As the programs know it: the name that its client gave it, or the value that a node has reported, without quotes.
std::string text_of_event(const core::Record& record, const sim::Scenario& scenario) {
  if (record.id != sim::observed_event(record.id.number)) return sim::Names{scenario.group}.of(record.id);
  const std::string value = record.event != nullptr ? record.event->type : "";
  return value.starts_with('"') ? value.substr(1, value.size() - 2) : value;
}

// c1:2 is not in c1:23.
bool has_word(const std::string& text, const std::string& word) {
  const auto continues = [&](std::size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };
  for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at + 1))
    if (!continues(at - 1) && !continues(at + word.size())) return true;
  return false;
}

void add_carriers(const CausalGraph& graph, const std::string& event, RecordIndex end, Branch& branch) {
  constexpr std::size_t kMost = 6;
  std::set<std::pair<core::Member, std::string_view>> seen;
  for (RecordIndex index = 0; index < end && seen.size() < kMost; ++index) {
    const core::Record& record = graph.at(index);
    if (record.kind != core::Kind::recv || record.more == nullptr || !has_word(record.more->fact, event)) continue;
    if (seen.emplace(record.node, type_of_message(record)).second) branch.records.insert(index);
  }
}

}  // namespace

Branch carrying_messages(const CausalGraph& graph, const std::vector<RecordIndex>& evidence,
                         const sim::Scenario& scenario) {
  constexpr std::size_t kShortest = 2;  // a single character is in nearly every message
  std::map<core::EventId, std::string> events;
  for (const RecordIndex index : evidence) {
    const core::Record& record = graph.at(index);
    if (record.kind == core::Kind::deliver || record.kind == core::Kind::ack || record.kind == core::Kind::submit)
      events.try_emplace(record.id, text_of_event(record, scenario));
  }
  Branch branch{"", kNoRecord, {}};
  std::vector<std::string> names;
  for (const auto& [id, text] : events) {
    if (text.size() < kShortest) continue;
    add_carriers(graph, text, evidence.back(), branch);
    names.push_back(graph.names().contains(id) ? StepText{graph, scenario}.name(id) + " (" + text + ")" : text);
  }
  branch.title = "The messages that first carried " + list_text(names);
  return branch;
}

}  // namespace tools
