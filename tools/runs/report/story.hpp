// One run as a short text: a picture, the main events, figures, and the verdict.
#pragma once

#include <string>
#include <vector>

#include "core/trace/record.hpp"
#include "tools/base/style.hpp"
#include "tools/runs/jobs/campaign.hpp"
#include "tools/runs/report/story_lines.hpp"
#include "tools/runs/report/timeline.hpp"

namespace tools {

struct Figure {
  std::string name, text;
  bool is_detail = false;  // shown only on demand
};
// What a run has come to: leader, availability, events ...
std::vector<Figure> figures_of(const Result& result);

class Story : public core::RecordSink {
 public:
  // REQUIRES: the scenario outlives it. `details`: all lines and figures, and what each rule has judged.
  explicit Story(const sim::Scenario& scenario, bool details = false);

  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }

  // REQUIRES: the run has ended. `program`: as it was called, for the command that repeats the run.
  [[nodiscard]] std::string text(const Result& result, const Style& style, const std::string& program);

 private:
  [[nodiscard]] std::string title(const Result& result, const Style& style) const;
  [[nodiscard]] std::string lines_text(const Result& result);
  [[nodiscard]] std::string figures(const Result& result) const;
  [[nodiscard]] std::string verdict(const Result& result, const Style& style) const;
  [[nodiscard]] std::vector<std::string> expected_violations() const;

  const sim::Scenario& scenario_;
  bool details_;
  StoryLines lines_;
  Timeline timeline_;
};

}  // namespace tools
