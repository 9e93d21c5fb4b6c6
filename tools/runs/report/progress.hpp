// The progress of a campaign of known length, or of a single run, on stderr.
#pragma once

#include <cstddef>

#include "core/trace/record.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/scenario.hpp"
#include "tools/base/status_line.hpp"

namespace tools {

class Progress {
 public:
  explicit Progress(std::size_t total) : total_(total) {}

  void show(std::size_t done, std::size_t failed);
  void hide() { line_.hide(); }  // before anything else is printed

 private:
  std::size_t total_;
  StatusLine line_{std::chrono::seconds(30)};
};

class RunProgress : public core::RecordSink {
 public:
  explicit RunProgress(const sim::Scenario& scenario)
      : duration_(scenario.duration), stride_(node_traits(scenario).are_processes ? 1 : 1024) {}

  void on(const core::Record& record) override;
  void on_time(core::Instant now) override;
  [[nodiscard]] bool needs_messages() const override { return false; }
  void hide() { line_.hide(); }

 private:
  core::Duration duration_;
  std::size_t stride_, records_ = 0;  // stride_: records between two looks at the clock
  StatusLine line_{std::chrono::seconds(10)};
};

}  // namespace tools
