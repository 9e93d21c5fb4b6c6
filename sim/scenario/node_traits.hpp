// What the nodes of a scenario can do. Code asks here, and looks at `test` or `servers` only to read their settings.
// sim/run/world/nodes.hpp runs them.
#pragma once

#include <algorithm>

#include "core/trace/record.hpp"
#include "sim/scenario/scenario.hpp"

namespace sim {

struct NodeTraits {
  // They record roles, epochs and leaders, so all invariants apply to them.
  bool have_roles;
  // They are users' code: a run may leave files, may fail to be reproducible, and needs an operating system.
  bool are_processes;
  // They have threads and files, and their system calls are simulated. So a run takes long.
  bool make_calls;
  // Their state is that of the simulated disk, so an old copy of it can come back.
  bool use_simulated_disk;
  // A random scenario may duplicate their messages.
  bool tolerate_duplicates;
  // They get the requests of a test, if any, and not the events of the workload. Its rules judge them, and end the run.
  bool serve_requests;
  // Their messages are packets without a body to show, and their connections break and retry by themselves.
  bool use_sockets;
  // Their leaders and deliveries are known only from their output.
  bool are_observed;
  // The record of the answer to a client.
  core::Kind answer;
};

constexpr NodeTraits kBuiltInNodes{.have_roles = true,
                                   .are_processes = false,
                                   .make_calls = false,
                                   .use_simulated_disk = true,
                                   .tolerate_duplicates = true,
                                   .serve_requests = false,
                                   .use_sockets = false,
                                   .are_observed = false,
                                   .answer = core::Kind::ack};

constexpr NodeTraits kProgramNodes{.have_roles = false,
                                   .are_processes = true,
                                   .make_calls = true,
                                   .use_simulated_disk = false,
                                   .tolerate_duplicates = false,  // Maelstrom has no duplicates
                                   .serve_requests = true,
                                   .use_sockets = false,
                                   .are_observed = false,
                                   .answer = core::Kind::answer};

constexpr NodeTraits kServerNodes = [] {
  NodeTraits traits = kProgramNodes;
  traits.tolerate_duplicates = true;
  traits.use_sockets = true;
  traits.are_observed = true;
  return traits;
}();

inline NodeTraits node_traits(const Scenario& scenario) {
  if (scenario.servers) return kServerNodes;
  if (!scenario.test) return kBuiltInNodes;
  NodeTraits traits = kProgramNodes;
  traits.are_observed = scenario.observe.judges() || !scenario.expect.command.empty() || scenario.test->has_monitor ||
                        scenario.test->judges_agreement;
  traits.make_calls = !scenario.test->in_process && !scenario.test->is_built_in;
  traits.use_simulated_disk = scenario.test->is_built_in;
  return traits;
}

// Programs and servers that can wait for a sync, and can lose what it has not covered.
inline bool may_sync(const Scenario& scenario) {
  return node_traits(scenario).make_calls ||
         (scenario.test && (scenario.test->saves_later || scenario.test->is_built_in));
}

inline bool observes_leaders(const Scenario& scenario) {
  return !scenario.observe.leader.empty();
}
inline bool knows_leaders(const Scenario& scenario) {
  return node_traits(scenario).have_roles || observes_leaders(scenario);
}
inline bool knows_ends_of_terms(const Scenario& scenario) {
  return node_traits(scenario).have_roles || (observes_leaders(scenario) && scenario.observe.knows_followers());
}
inline bool observes_suspicions(const Scenario& scenario) {
  return !scenario.observe.suspect.empty();
}
inline bool knows_suspicions(const Scenario& scenario) {
  return node_traits(scenario).have_roles || observes_suspicions(scenario);
}
inline bool observes_deliveries(const Scenario& scenario) {
  return !scenario.observe.deliver.empty();
}
// Some `input` has {event}, and a pattern tells when such a line is delivered.
inline bool types_events(const Scenario& scenario) {
  return observes_deliveries(scenario) && std::ranges::any_of(scenario.faults, is_typed_event, &Fault::action);
}

}  // namespace sim
