// Exports a part of a run as a Mermaid sequence diagram: an arrow for each message that arrived or was lost, and notes
// for roles, events, faults and violations. Heartbeats are counted, not drawn.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/runs/export/export.hpp"
#include "tools/runs/trace/read/selection.hpp"
#include "tools/runs/trace/record_text.hpp"

namespace tools {

// True if the record becomes an arrow between selected nodes.
bool is_arrow(const core::Record& record, const Selection& selection);

class MermaidExport : public Export {
 public:
  // REQUIRES: scenario and selection outlive it.
  MermaidExport(const sim::Scenario& scenario, const Selection& selection, std::size_t most_messages, Output out);

  // Throws BadInput if there are more than `most_messages`.
  void on(const core::Record& record) override;
  void end(core::Instant at) override;

 private:
  void arrow(const core::Record& record);
  void note(const std::string& over, const std::string& text);
  void note_events();
  void note_hidden();
  void line(const std::string& text);
  [[nodiscard]] std::string name(core::Member member) const;
  [[nodiscard]] std::string all() const;

  const sim::Scenario& scenario_;
  const Selection& selection_;
  RecordText record_text_;
  std::size_t most_ = 0, arrows_ = 0;
  Output out_;
  bool plain_names_ = true;  // no node has a name that means something else in Mermaid
  std::string diagram_;
  std::map<core::Member, std::vector<std::string>> events_;  // records that have no note yet, by node
  std::uint64_t hidden_ = 0;                                 // heartbeats that have no note yet
};

}  // namespace tools
