// Follows, by the records of a run, which node a request with `to: leader`, `follower` or `struck` is for.
#pragma once

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

class RoleTracker final : public core::RecordSink {
 public:
  explicit RoleTracker(std::size_t nodes) : nodes_(nodes) {}

  void on(const core::Record& record) override;
  [[nodiscard]] bool needs_messages() const override { return false; }

  // kNobody: no node has the role now.
  [[nodiscard]] Member find(AskedRole role) const;

 private:
  struct Node {
    bool runs = true;
    core::Epoch leads = 0;  // 0: it does not
  };

  void on_fault(const core::Record& record);
  [[nodiscard]] Member leader() const;

  std::vector<Node> nodes_;
  Member struck_ = core::kNobody;
};

}  // namespace sim
