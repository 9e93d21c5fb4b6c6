// What a node does before it accepts an operation of the key-value store: it opens the store, and keeps to its quota.
#pragma once

#include "core/apps/key_value/on_demand_store.hpp"
#include "net/api/client_api.hpp"
#include "net/member/peer_checks.hpp"
#include "net/member/progress_watch.hpp"

namespace tools {

// Null: the group has none.
const core::OnDemandStore* store_of(const core::Node& node);

class StoreAccess {
 public:
  // REQUIRES: the first four outlive this.
  StoreAccess(net::Engine& engine, const net::GroupFile& file, const PeerChecks& checks, const ProgressWatch& progress,
              std::uint64_t quota_mb)
      : engine_{engine}, file_{file}, checks_{checks}, progress_{progress}, quota_mb_{quota_mb} {}

  // Both take any event.
  [[nodiscard]] net::Acceptance acceptance_of(const core::Submission& event) const;
  core::EventId submit(const core::Submission& event);

 private:
  [[nodiscard]] const core::OnDemandStore* store_for(const core::Submission& event) const;
  [[nodiscard]] std::uint64_t possible_version(const core::OnDemandStore& store) const;

  net::Engine& engine_;
  const net::GroupFile& file_;
  const PeerChecks& checks_;
  const ProgressWatch& progress_;
  std::uint64_t quota_mb_;
  std::uint64_t opened_ = 0;  // the store has this version before any event that is submitted from now on
};

}  // namespace tools
