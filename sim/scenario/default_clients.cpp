#include "sim/scenario/default_clients.hpp"

#include <algorithm>

namespace sim {
namespace {

std::size_t nodes_meant_by(const Atom& atom, std::size_t nodes) {
  switch (atom.who) {
    case Atom::Who::all:
      return nodes;
    case Atom::Who::followers:
      return nodes - 1;
    case Atom::Who::majority:
      return (nodes / 2) + 1;
    case Atom::Who::minority:
      return (nodes - 1) / 2;
    default:
      return atom.count;
  }
}

}  // namespace

std::uint32_t default_clients(const SubmitLoad& load, const Scenario& scenario) {
  const std::size_t nodes = std::max<std::size_t>(scenario.group.size(), 1);
  std::size_t meant = 0;
  for (const Atom& atom : load.from) meant += nodes_meant_by(atom, nodes);
  return static_cast<std::uint32_t>(std::clamp<std::size_t>(meant, 1, nodes));
}

}  // namespace sim
