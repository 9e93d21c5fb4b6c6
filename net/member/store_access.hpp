// What a node does before it accepts an operation of the key-value store: it opens the store, and keeps to its quota.
#pragma once

#include "core/apps/key_value/on_demand_store.hpp"
#include "net/api/client_api.hpp"
#include "net/member/peer_checks.hpp"

namespace tools {

// Null: the group has none.
const core::OnDemandStore* store_of(const core::Node& node);

class StoreAccess {
 public:
  // REQUIRES: the first three outlive this.
  StoreAccess(net::Engine& engine, const net::GroupFile& file, const PeerChecks& checks, std::uint64_t quota_mb)
      : engine_{engine}, file_{file}, checks_{checks}, quota_mb_{quota_mb} {}

  // These take any event.
  [[nodiscard]] bool counts_against_quota(const core::Submission& event) const;
  [[nodiscard]] net::Acceptance acceptance_of(const core::Submission& event) const;
  core::EventId submit(core::Submission event);

 private:
  [[nodiscard]] const core::OnDemandStore* store_for(const core::Submission& event) const;
  [[nodiscard]] std::uint64_t possible_version(const core::OnDemandStore& store) const;

  net::Engine& engine_;
  const net::GroupFile& file_;
  const PeerChecks& checks_;
  std::uint64_t quota_mb_;
  std::uint64_t opened_ = 0;  // the store has this version before any event that is submitted from now on
};

}  // namespace tools
