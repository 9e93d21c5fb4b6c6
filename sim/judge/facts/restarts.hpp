// When a whole group has started again, so that its nodes wait for the missing voters: see core/elect/start_doubt.hpp.
#pragma once

#include "core/elect/start_doubt.hpp"
#include "core/trace/record.hpp"
#include "sim/judge/verdict/bit_set.hpp"

namespace sim {

class Restarts {
 public:
  // Uses restart and leader.
  void on(const core::Record& record) {
    if (record.kind == core::Kind::restart) restarted_.insert(record.node), led_.erase(record.node);
    if (record.kind == core::Kind::leader && record.peer != core::kNobody) led_.insert(record.node);
  }

  // How long these nodes may be without a leader, besides the time of an election.
  [[nodiscard]] core::Duration wait_of(const BitSet& present, const BitSet& voters, const core::Config& group) const {
    const bool durable = group.quorum == core::Quorum::majority && group.storage == core::Storage::durable;
    const bool runs = present.any([&](std::size_t node) { return voters.has(node) && led_.has(node); });
    const bool waits = durable && !runs && present.count_common(restarted_) > 0 && voters.minus(present).count() > 0;
    return waits ? core::StartDoubt::patience(group.timing) : core::Duration{};
  }

 private:
  BitSet restarted_;
  BitSet led_;  // have had a leader since their last start
};

}  // namespace sim
