#include "tools/runs/explain/expectation_steps.hpp"

#include <map>

#include "tools/runs/explain/step_text.hpp"
#include "tools/runs/report/story_lines.hpp"

namespace tools {
namespace {

constexpr std::size_t kMostEvidence = 16;  // steps of a thread

ExplanationThread story_until(core::Instant until, const CausalGraph& graph, const sim::Scenario& scenario) {
  StoryLines story{scenario};
  for (RecordIndex index = 0; index < graph.size() && graph.at(index).at <= until; ++index)
    if (graph.at(index).kind != core::Kind::deliver || !graph.at(index).id.internal())
      story.on(graph.at(index));  // without payloads, the voters are not known
  const std::vector<StoryLine>& lines = story.end();
  const std::size_t skipped = lines.size() - std::min(lines.size(), kMostEvidence);
  ExplanationThread thread{"The run until then", {}};
  if (skipped > 0) thread.steps.push_back({lines[0].at, "… " + sim::counted(skipped, "step") + " left out"});
  for (const StoryLine& line : std::span{lines}.subspan(skipped)) {
    const auto is_its = [&](const core::Record& r) {
      return r.at == line.at && r.kind == line.kind && r.node == line.node;
    };
    thread.steps.push_back({line.at, line.text, line.at == until, graph.first(is_its)});
  }
  return thread;
}

ExplanationThread first_records(std::string title, const CausalGraph& graph, const RecordText& text, const auto& fits) {
  std::vector<RecordIndex> all;
  for (RecordIndex index = 0; index < graph.size(); ++index)
    if (fits(graph.at(index))) all.push_back(index);
  ExplanationThread thread{std::move(title), {}};
  for (const RecordIndex index : std::span{all}.first(std::min(all.size(), kMostEvidence)))
    thread.steps.push_back({graph.at(index).at, text.sentence(graph.at(index)), false, index});
  if (all.size() > kMostEvidence)
    thread.steps.push_back(
        {graph.at(all.back()).at, "… the last of " + std::to_string(all.size() - kMostEvidence) + " more"});
  return thread;
}

}  // namespace

std::vector<ExplanationThread> threads_of(const sim::Evidence& evidence, const CausalGraph& graph,
                                          const sim::Scenario& scenario) {
  const RecordText text{scenario};
  std::vector<ExplanationThread> threads{story_until(evidence.at, graph, scenario)};
  threads.push_back(first_records("What it counts", graph, text, [&](const core::Record& record) {
    return record.kind == evidence.kind && (evidence.type.empty() || type_of_message(record) == evidence.type);
  }));
  for (const core::EventId event : evidence.events)
    threads.push_back(first_records("What became of " + StepText{graph, scenario}.name(event), graph, text,
                                    [&](const core::Record& record) { return record.id == event; }));
  std::erase_if(threads, [](const ExplanationThread& thread) { return thread.steps.empty(); });
  return threads;
}

ExplanationThread last_deliveries(const CausalGraph& graph, const sim::Scenario& scenario) {
  std::map<core::Member, const core::Record*> last;
  for (RecordIndex index = 0; index < graph.size(); ++index)
    if (const core::Record& record = graph.at(index); record.kind == core::Kind::deliver) last[record.node] = &record;
  return first_records("What each node delivered last", graph, RecordText{scenario}, [&](const core::Record& record) {
    return record.kind == core::Kind::deliver && last.at(record.node) == &record;
  });
}

std::vector<core::EventId> events_named_in(const std::string& text, const CausalGraph& graph,
                                           const sim::Scenario& scenario) {
  constexpr std::size_t kMost = 3;
  std::string words = ' ' + text + ' ';
  std::ranges::replace_if(
      words, [](char one) { return std::string_view{"\n,.;'\"()[]"}.find(one) != std::string_view::npos; }, ' ');
  std::vector<core::EventId> events;
  for (RecordIndex index = 0; index < graph.size() && events.size() < kMost; ++index) {
    const core::Record& record = graph.at(index);
    if (record.kind != core::Kind::submit) continue;
    const auto has = [&](const std::string& word) { return words.find(' ' + word + ' ') != std::string::npos; };
    const std::string* const name = name_in(record, record.id);
    if (has(sim::Names{scenario.group}.of(record.id)) || (name != nullptr && has(*name))) events.push_back(record.id);
  }
  return events;
}

}  // namespace tools
