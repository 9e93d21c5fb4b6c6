// Times how long after each isolation of the leader another node leads.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/trace/record.hpp"

namespace sim {

class FailoverReader final : public core::RecordSink {
 public:
  static constexpr core::Duration kLongest = core::Duration::s(15);

  explicit FailoverReader(const std::vector<core::Duration>& isolations);  // when they begin

  void on(const core::Record& record) override;
  // The median in whole seconds, rounded down, since it includes an election. Zero if there was none.
  [[nodiscard]] core::Duration timeout() const;
  [[nodiscard]] std::string warning() const;  // if there were isolations, and no failover

 private:
  struct Trial {
    core::Duration from;
    std::vector<core::Member> leaders{};  // by then; the last is the newest
    std::optional<core::Member> successor{};
    core::Duration failover{};
  };
  std::vector<Trial> trials_;
};

}  // namespace sim
