// One description of each fault. Other code asks for its effects, and for its struct only to get at its values.
#pragma once

#include <array>
#include <span>

#include "sim/scenario/scenario.hpp"

namespace sim {

using FaultEffects = std::uint32_t;

namespace effect {

constexpr FaultEffects kStop = 1U << 0;
constexpr FaultEffects kStopInTurn = 1U << 1;
constexpr FaultEffects kStart = 1U << 2;
constexpr FaultEffects kPause = 1U << 3;
constexpr FaultEffects kCloseLinks = 1U << 4;
constexpr FaultEffects kDegradeLinks = 1U << 5;  // by its `patch`
constexpr FaultEffects kClock = 1U << 6;
constexpr FaultEffects kDisk = 1U << 7;
constexpr FaultEffects kDamage = 1U << 8;  // to the synced state; it shows at the next start, and nothing undoes it
constexpr FaultEffects kLie = 1U << 9;
constexpr FaultEffects kRemove = 1U << 10;
constexpr FaultEffects kUse = 1U << 11;   // what users and operators do, which is no trouble for the nodes
constexpr FaultEffects kHeal = 1U << 12;  // ends all that is kLasting
constexpr FaultEffects kCalm = 1U << 13;  // the same at its nodes, which also start; no later fault strikes

// These go with one of the above.
constexpr FaultEffects kSignal = 1U << 14;      // the nodes are asked to stop
constexpr FaultEffects kLoseWrites = 1U << 15;  // that are not synced when the node stops
constexpr FaultEffects kFailWrites = 1U << 16;
constexpr FaultEffects kOneFile = 1U << 17;
constexpr FaultEffects kDelaySyncs = 1U << 18;

constexpr FaultEffects kOnMachine = kClock | kDisk | kLie;  // kept in ActiveFaults
constexpr FaultEffects kLasting = kPause | kCloseLinks | kDegradeLinks | kOnMachine;
constexpr FaultEffects kEndOthers = kHeal | kCalm;
constexpr FaultEffects kMayStop = kStop | kStopInTurn | kDisk | kDamage;
constexpr FaultEffects kNeedsProcess = kStop | kStopInTurn | kUse;  // strikes only nodes that are up or paused

}  // namespace effect

// What `fuzz --faults` allows in a search of programs and servers. Each is named after one of its faults, or is one of
// the troubles that a `link` can have.
enum class FaultKind : std::uint8_t {
  partition,
  link,
  loss,
  delay,
  reorder,
  duplicate,
  pause,
  clock,
  crash,
  terminate,
  power_off,
  torn_write,
  full,
  io_error,
  flip_bit,
  cut_file,
  corrupt,
  rollback,
  remove,
  slow,
  hang
};
inline constexpr auto kFaultKindNames = std::to_array<std::string_view>(
    {"partition", "link",     "loss",      "delay",     "reorder",    "duplicate", "pause",
     "clock",     "crash",    "terminate", "power_off", "torn_write", "full",      "io_error",
     "flip_bit",  "cut_file", "corrupt",   "rollback",  "remove",     "slow",      "hang"});
inline constexpr std::array kLinkTroubles{FaultKind::loss, FaultKind::delay, FaultKind::reorder, FaultKind::duplicate};

constexpr std::string_view name_of(FaultKind kind) {
  return kFaultKindNames.at(static_cast<std::size_t>(kind));
}

enum class PlayedBy : std::uint8_t { all_nodes, built_in_nodes, servers, servers_and_built_in_nodes, group_members };

struct FaultType {
  const char* key = "";        // in files and in `fault` records
  std::string_view variant{};  // of a disk fault, the value of `fault`; of a rolling restart, that of `by`
  Action blank{};              // with all defaults
  FaultEffects effects = 0;

  // For the schema. Variants share those of the first.
  const char* about = "";
  const char* examples = "";

  // How stories tell it, with {nodes}, {is}, {links} (all that are closed), {ends} (its own links) and {values}: see
  // tools/runs/trace/fault_text.cpp.
  // "": the records of its nodes say enough.
  std::string_view begins{};
  std::string_view begins_on_files{};  // for programs and servers, if that differs
  std::string_view ends{};
  std::string_view noun{};  // in errors, if "a KEY" will not do

  PlayedBy played_by = PlayedBy::all_nodes;
  std::string_view refusal{};  // for other nodes
  std::string_view live{};     // what `live` does, if it does not play it as `run` does
  bool live_refuses = false;
  std::string_view check{};  // the steps of `check` that cover it

  bool drawn = false;                 // by `fuzz` for built-in nodes
  std::optional<FaultKind> search{};  // allows it in a search of programs; no value: it stays as the file has it
  std::size_t cost = 0;               // for `shrink`, besides about 1 for each target and value
  bool joins = false;                 // `shrink` tries one with the targets of two

  [[nodiscard]] std::string_view name() const { return variant.empty() ? key : variant; }
  [[nodiscard]] bool has_own_form() const { return *about != '\0'; }
  [[nodiscard]] bool has(FaultEffects any) const { return (effects & any) != 0; }
  // A later fault with one of these effects ends it, at the nodes that it strikes.
  [[nodiscard]] FaultEffects ended_by() const;
};

// In the order of the schema.
std::span<const FaultType> fault_types();
const FaultType& type_of(const Action& action);
const FaultType& type_of(FaultKind kind);

// The action of a `fault` or `heal` record. Null: the trace has come without the faults of its scenario.
const Action* action_of(const core::Record& record, const Scenario& scenario);
// By the record alone, a disk fault is taken for the first variant. Other records have a type without effects.
const FaultType& type_of(const core::Record& record);
const FaultType& type_of(const core::Record& record, const Scenario& scenario);

inline bool has_effect(const Action& action, FaultEffects any) {
  return type_of(action).has(any);
}
bool any_fault(const Scenario& scenario, FaultEffects any);
// It does nothing to a shared object, which has no files, and whose saves are durable at once but for save_later().
bool lacks_files_for(const FaultType& type, const Scenario& scenario);

// It acts on the ways of the loads' clients as on the links of their first nodes: it is a partition, or names a region.
bool strikes_clients(const Action& action, const Scenario& scenario);

// Its nodes; or both ends of its links; or the groups of a partition.
std::vector<Target*> targets_of(Action& action);
// Empty if it has links or groups instead.
const Target& nodes_of(const Action& action);
// Null unless it degrades links.
const LinkPatch* patch_of(const Action& action);
LinkPatch* patch_of(Action& action);

}  // namespace sim
