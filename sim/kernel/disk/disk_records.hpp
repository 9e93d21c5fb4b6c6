// What the trace says about the disk of a node: its losses, and the calls for which faults wait.
#pragma once

#include <functional>
#include <optional>

#include "sim/kernel/disk/change.hpp"
#include "sim/kernel/disk/file_pattern.hpp"
#include "sim/run/record/recorder.hpp"

namespace tools::program {

class DiskRecords {
 public:
  static constexpr std::size_t kMostLosses = 20;  // of one crash, and of failed syncs between two crashes

  // What the node's programs call a real file; from their directory, if it is there.
  using Naming = std::function<std::string(const std::string& real)>;

  // REQUIRES: timeline and recorder outlive this.
  DiskRecords(core::Member node, sim::Timeline& timeline, sim::Recorder& recorder, Naming naming)
      : node_{node}, timeline_{timeline}, recorder_{recorder}, naming_{std::move(naming)} {
    recorder.match_files_by(file_matches);
  }

  [[nodiscard]] core::Instant now() const { return timeline_.now(); }
  [[nodiscard]] std::string name_of(const std::string& real) const;  // in UTF-8

  void on_crash(const std::vector<Loss>& losses);  // the newest first
  void on_failed_sync(const std::string& real, const std::optional<Loss>& loss);
  void on_damage(const std::string& real, ByteRange range, const std::string& text);

  [[nodiscard]] bool wants_calls() const { return recorder_.watches(core::Kind::call); }
  // If the call triggers a fault, what the node has sent and printed before must get out first. So it is recorded an
  // instant later, by on_due(), and until then no thread of the node may run.
  void on_call(std::string_view type, const std::string& real);
  [[nodiscard]] bool holds_threads() const { return held_.has_value(); }
  void on_due(const sim::Due& due);  // Due::Kind::kernel

 private:
  struct HeldCall {
    core::Details details;
    std::uint64_t event;  // its insertion number in the timeline
  };

  [[nodiscard]] core::Details details_of(const Loss& loss) const;
  void record_loss(const core::Details& details, const ByteRanges& bytes);

  core::Member node_;
  sim::Timeline& timeline_;
  sim::Recorder& recorder_;
  Naming naming_;
  std::optional<HeldCall> held_;
  std::size_t failed_syncs_ = 0;
};

}  // namespace tools::program
