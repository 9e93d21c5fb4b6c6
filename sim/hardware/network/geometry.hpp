// The links that a fault closes, as plain functions. Results are ascending and without repetition. They never contain a
// link of a node to itself, which nothing closes.
#pragma once

#include <vector>

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

using Links = std::vector<core::Link>;
using Members = std::vector<Member>;

// Members 0..size-1 can talk only within their group. A member of no group is alone; a member of several groups belongs
// to the first.
Links closed_by_groups(std::size_t size, const std::vector<Members>& groups);

// Each of the members is alone.
Links closed_by_isolating(std::size_t size, const Members& members);

// Every link from one of `from` to one of `to`, and back if `both`. A cut closes these links, a link fault changes
// them.
Links links_between(const Members& from, const Members& to, bool both);

// `order`: a permutation of all members 0..n-1, usually a random one. It decides which member plays which part:
//   halves  the first n/2 (rounded down) against the rest
//   one     the first alone
//   bridge  the first member is connected to two halves of the others, which are not connected to each other; the
//           smaller half comes first in `order`
//   ring    each member is connected to its nearest neighbours on both sides, as many on each side, just enough to see
//           a majority; up to three members are all connected
Links closed_by_shape(Shape shape, const Members& order);

}  // namespace sim
