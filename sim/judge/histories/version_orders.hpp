// Searches for an order of the writes to each register that leaves no forbidden cycle. The problem is NP-complete, so
// the work for each transaction is bounded.
#pragma once

#include <map>
#include <vector>

#include "sim/judge/histories/dependencies.hpp"
#include "sim/judge/histories/transactions.hpp"

namespace tools {

// What a committed transaction left in a register.
struct WrittenVersion {
  std::uint32_t key = 0, writer = 0;
  std::vector<std::uint32_t> readers{};
};
using VersionsByKey = std::map<std::uint32_t, std::vector<WrittenVersion>>;  // each by the begin of its writer

struct VersionOrders {
  bool decided = true;
  std::vector<std::vector<Dependency>> cycles{};  // every order has one of them. None: some order fits
};

// Adds dependencies to the graph. REQUIRES: it has no forbidden cycle, and has all that follows from real time.
VersionOrders try_version_orders(const VersionsByKey& versions, const Transactions& transactions,
                                 const Forbidden& forbidden, DependencyGraph& graph);

}  // namespace tools
