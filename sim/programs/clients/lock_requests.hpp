// What the clients of `mutex` ask. All compete for one lock, each time as a new owner. A client releases what it holds,
// and also what it may hold, since its acquire had no clear result.
//
// The lock can stay held all the same: that acquire may take effect after its release, or the holder's node is down.
// Then the clients move on to a new lock. They do not if nothing excuses the refusals, so such a lock is found out.
//
// They also keep a spare lock, and replace it now and then, so that any fault finds one that is held.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/programs/clients/request_generator.hpp"

namespace tools {

class LockRequests final : public RequestGenerator {
 public:
  explicit LockRequests(const TestPlan& plan) : concurrency_{plan.concurrency} {}

  Json next(std::uint32_t client, core::Rng& rng) override;
  Json harmless(std::uint32_t client, core::Rng& rng) override;
  Json on_result(const Operation& operation) override;

 private:
  // An acquire that is still to be released.
  struct Claim {
    std::uint32_t slot = 0;  // the same for a client and those that replace it
    Json key, owner;
    bool held = false;      // for certain
    int releases_left = 3;  // once it is not
  };

  Json key_to_acquire(core::Rng& rng) const;
  [[nodiscard]] bool is_spare(const Claim& claim) const { return claim.key == spare_; }
  void on_acquire(const Operation& operation);
  void on_release(const Operation& operation);

  std::uint32_t concurrency_;
  std::vector<Claim> claims_;
  std::uint64_t key_ = 0, last_owner_ = 0;
  Json spare_;  // its key
  std::uint64_t requests_ = 0;
  int misses_ = 0;         // acquires of key_ in a row that did not succeed
  bool in_doubt_ = false;  // an operation on key_ had no clear result
};

}  // namespace tools
