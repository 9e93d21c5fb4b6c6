// What the judge, the search and the reports need to know about the kind of nodes in a scenario. They ask here, not
// whether the nodes are built in or programs; sim/world/nodes.hpp runs them.
#pragma once

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

struct NodeTraits {
  // They record roles, epochs and leaders, so all invariants apply to them.
  bool have_roles;
  // They are real processes: a run takes long, may leave files, may fail to be reproducible, and needs an operating
  // system.
  bool are_processes;
  // Their state is that of the simulated disk, so an old copy of it can come back.
  bool use_simulated_disk;
  // A random scenario may duplicate their messages.
  bool tolerate_duplicates;
  // The records of a client's request and of its answer.
  core::Kind request, answer;
};

constexpr NodeTraits kBuiltInNodes{.have_roles = true,
                                   .are_processes = false,
                                   .use_simulated_disk = true,
                                   .tolerate_duplicates = true,
                                   .request = core::Kind::submit,
                                   .answer = core::Kind::ack};

constexpr NodeTraits kProgramNodes{.have_roles = false,
                                   .are_processes = true,
                                   .use_simulated_disk = false,
                                   .tolerate_duplicates = false,  // Maelstrom has no duplicates
                                   .request = core::Kind::request,
                                   .answer = core::Kind::answer};

inline const NodeTraits& node_traits(const Scenario& scenario) {
  return scenario.test ? kProgramNodes : kBuiltInNodes;
}

}  // namespace sim
