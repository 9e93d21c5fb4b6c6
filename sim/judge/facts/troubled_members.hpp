// Finds the members whose links excuse them. It does not matter whether a fault or `network` has made a link bad.
#pragma once

#include <optional>

#include "sim/judge/facts/connectivity.hpp"

namespace sim {

// The live members that have good links to no quorum, and both ends of each bad link between the others. A link is bad
// if it is open, and worse than `worst` in any respect or troubled by `messages`. No value: some are troubled, and the
// rest are no quorum. `ranks`: of two members, the higher one leads. So only the lower end is troubled if both would
// leave no quorum.
[[nodiscard]] std::optional<BitSet> troubled_members(const Electorate& electorate, const Connectivity& connectivity,
                                                     const Conditions& conditions, const LinkKind& worst,
                                                     const core::Config* ranks = nullptr);

}  // namespace sim
