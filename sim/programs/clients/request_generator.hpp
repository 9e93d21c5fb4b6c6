// What the clients of a workload ask, in Maelstrom's messages.
#pragma once

#include <cstdint>
#include <memory>

#include "core/base/rng.hpp"
#include "sim/judge/operations/operation.hpp"
#include "sim/programs/clients/plan.hpp"

namespace tools {

class RequestGenerator {
 public:
  virtual ~RequestGenerator() = default;

  // The body of a client's next request, without msg_id.
  virtual Json next(std::uint32_t client, core::Rng& rng) = 0;
  // Likewise, after `stop_writes`; null: the workload has no reads.
  virtual Json next_read(std::uint32_t /*client*/, core::Rng& /*rng*/) { return {{"type", "read"}}; }
  // What a client sends for a request of the plan.
  virtual Json planned(std::uint32_t /*client*/, Json body) { return body; }
  // A request that a working system grants, whatever was asked before. Only workloads without final reads need one.
  virtual Json harmless(std::uint32_t client, core::Rng& rng) { return next(client, rng); }
  // An operation has got its result. Returns what its client asks at once, out of turn; null: nothing.
  virtual Json on_result(const Operation& /*operation*/) { return nullptr; }
  // After the recovery time. `count`: how many final reads the client has made; null: it makes no more.
  virtual Json final_read(std::uint32_t /*client*/, std::uint32_t count) {
    return count == 0 ? Json{{"type", "read"}} : Json();
  }
  // Time between two final reads, all clients together.
  [[nodiscard]] virtual core::Duration final_interval() const { return {}; }
};

// REQUIRES: plan.problem() is empty.
[[nodiscard]] std::unique_ptr<RequestGenerator> make_generator(const TestPlan& plan, std::uint64_t seed);

}  // namespace tools
