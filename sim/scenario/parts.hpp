// The parts of a scenario file, one function each. They read the tree, fill the scenario and report problems. Their
// order matters: later parts need the members, the duration and the timing.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "sim/scenario/reader.hpp"
#include "sim/scenario/scenario.hpp"
#include "sim/scenario/warnings.hpp"

namespace sim {

struct Context {
  Scenario& scenario;
  Problems& problems;
  std::map<std::string, Member, std::less<>> members{};            // by name
  bool members_known = false;                                      // false: `nodes` is wrong, so no name can be checked
  std::vector<std::pair<Member, const yaml::Node*>> own_timing{};  // of nodes with a `timing` of their own
  std::map<std::string, std::uint32_t, std::less<>> events{};      // indices in Scenario::events, by name
  Items items{};                                                   // where its lists stand in the file
  bool programs = false;                                           // the nodes are programs; see TestLoad
  bool clients_by_default = true;                                  // see DecodeOptions
  bool servers = false;                                            // these are servers
};

void decode_nodes(const yaml::Node& node, Context& context);
void decode_group(const yaml::Node& node, Context& context);
void decode_timing(const yaml::Node& node, core::Timing& timing, Context& context);
void decode_own_timing(Context& context);  // after the group's
void decode_regions(const yaml::Node& map, Context& context);  // before all that names nodes
void decode_network(const yaml::Node& node, Context& context);
void decode_disk(const yaml::Node& node, Context& context);
void decode_expect(const yaml::Node* node, Context& context);  // nullptr: not given, so the defaults
void decode_expected_events(const yaml::Node& expect, Context& context);  // after the workload, which names them
void decode_workload(const yaml::Node& list, Context& context);
void decode_membership(Fields& fields, Context& context);  // an item of the workload with `join` or `leave`
void decode_event(Fields& fields, Context& context);       // an item of the workload with `event`
// The index of the event that `node` names, of those decoded so far.
std::optional<std::uint32_t> decode_event_name(const yaml::Node& node, std::string_view key, Context& context);
void decode_dispatch(const yaml::Node& node, Context& context);  // `dispatch` in an item of the workload
void decode_lights(const yaml::Node& node, Context& context);    // `lights` in an item of the workload
void find_founders(Context& context);        // which nodes are there from the start; after the workload
bool runs_programs(const yaml::Node& root);  // by the names of its keys
void decode_observe(const yaml::Node& node, Context& context);               // after the servers
void add_test_without_clients(const yaml::Node* program, Context& context);  // if the workload has none
bool runs_servers(const yaml::Node& root);
void decode_servers(const yaml::Node& root, Fields& fields, Context& context);  // after the workload
void decode_program(const yaml::Node& node, Context& context);
void decode_program_seed(Fields& fields, Context& context);         // after the workload and the servers
void decode_date(Fields& fields, Context& context);                 // after the workload and the servers
void decode_threads(const yaml::Node& node, Context& context);      // after the workload and the servers
void check_availability(const yaml::Node& root, Context& context);  // likewise
void decode_test(Fields& fields, Context& context);                 // an item of the workload with `test`
void decode_request(Fields& fields, Context& context);              // an item of the workload with `request`
// The body of a message as JSON; reports one without a `type`.
std::string decode_body(const yaml::Node& node, std::string_view key, Problems& problems);
void check_programs(const yaml::Node& root, Context& context);  // last: reports what cannot be said of programs
void decode_messages(const yaml::Node& list, Context& context);
void decode_faults(const yaml::Node& list, Context& context);
void decode_steps(const yaml::Node& list, Fields& file, Context& context);  // `file`: the keys of the whole file

Words built_in_message_types();
// Reports a link without latency, loss, duplicate, reorder and bandwidth.
void need_link_keys(const Fields& fields);
// Checks the keys of an item of `network.links` or of a `link` fault, and writes out its `round_trip`.
void complete_link(const Fields& fields, std::optional<Latency> round_trip, LinkPatch& patch, bool& both,
                   Context& context);

// 5ms, 1ms..10ms, {normal: [mean, stddev]}, ...
std::optional<Latency> decode_latency(const yaml::Node& node, Context& context);

// Reports the keys of a disk if the group has `storage: volatile`, which uses none.
void need_durable_storage(const Fields& disk, Context& context);

// Which words a key takes: `all` only, where the nodes must be known before the run; all but `it`; or `it` too, the
// node of the record in `when`.
enum class Allowed : std::uint8_t { fixed, words, words_and_it };
std::optional<Target> decode_target(const yaml::Node& node, std::string_view key, Allowed allowed, Context& context);

// For messages: the name of the node, which `item` may give by its region; or the word.
std::string name_in_list(const Atom& atom, const yaml::Node& item, const Context& context);

// Reports a link from a node to itself.
void check_ends(const Fields& fields, const Target& from, const Target& to, Problems& problems);

// The node of that name; reports an unknown one. `other_words`: what else is possible, for the message.
std::optional<Member> decode_member(const yaml::Node& node, std::string_view key, const Words& other_words,
                                    Context& context);
// The mistake in the name of a node or an event, or "".
std::string name_problem(std::string_view name);

// The record that a fault waits for; no value: its kind is wrong. `plus` is not part of it.
std::optional<When> decode_when(const yaml::Node& node, Context& context);
bool belongs_to_node(core::Kind kind);  // records of this kind name a node, which `it` means

// What one fault does. Reports no action, several actions, and wrong ones; then there may be no value.
std::optional<Action> decode_action(Fields& fields, Allowed allowed, Context& context);

}  // namespace sim
