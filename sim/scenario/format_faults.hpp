// The tables of the format: when a fault strikes, and what it does.
#pragma once

#include "sim/scenario/faults.hpp"
#include "sim/scenario/format_network.hpp"

namespace sim::format {

inline constexpr auto every_keys = [](auto&& repeat, auto&& key) {
  key("every", repeat.every, WithinRun{Duration{1}}, {"The time between two strikes of a repeated fault.", "5s"});
  key("from", repeat.from, WithinRun{}, {"The first strike.", "10s", "after one `every`"});
  key("until", repeat.until, WithinRun{},
      {"The last strike at most. With at: when the fault ends, in place of `for`.", "40s", "the end of the run"});
};

inline constexpr auto kRecordKinds = [] {
  std::array<core::Kind, core::kKinds> kinds{};
  for (std::size_t i = 0; i < kinds.size(); ++i) kinds[i] = static_cast<core::Kind>(i);
  return words_for(kinds);
}();

// Of a When or a MessageFate.
inline constexpr std::array<std::string_view, 7> kDiskCalls{"create", "write",  "truncate", "sync",
                                                            "rename", "remove", "any"};

// Short for `kind: call` with a `type`.
inline constexpr auto call_keys = [](auto&& type, auto&& key) {
  key("call", type, OneOf{kDiskCalls},
      {"In place of `kind`: right after such a call of a program or server on its disk, before it can make another. "
       "A shared object has a `write` where a `save_later` begins, and a `sync` where it ends."});
};

// The record that a fault waits for.
inline constexpr auto record_keys = [](auto&& when, auto&& key) {
  const bool by_kind = when.kind != core::Kind::call && when.log.empty();
  key("kind", when.kind, kRecordKinds,
      About{"The kind of the record.", "", "none: give it, `call` or `log`"}.always_if(by_kind));
  key("nth", when.nth, Whole{1}, {"Which one of them, counted from 1.", "50"});
  key("node", when.node, OneNode{},
      {"Only records of this node count; a `drop` belongs to the node that does not get the message.", "n2"});
  key("type", when.type, Text{},
      About{
          "Only records of this type count: the type of a message, or of the entry that is submitted or delivered. Of "
          "programs: the `type` in the body of a message, request or answer.",
          "voters_changed, message, rejected"}
          .only_if(by_kind));
  key("bytes", when.bytes, Whole{1},
      {"Of servers: only packets with so many bytes of data count. The trace shows that size.", "48", "any"});
  key("file", when.file, Text{}, {"With call: only those for files that match this pattern count.", "data/*.log"});
  key("log", when.log, Text{},
      {"In place of `kind`: a line of output that matches this regular expression.", "installing snapshot"});
  key("after", when.after, WithinRun{}, {"Only records from this time on count.", "10s"});
};

inline constexpr std::array kWaysToStop{Word{"crash", RollingRestart::By::crash},
                                        Word{"terminate", RollingRestart::By::terminate},
                                        Word{"power_off", RollingRestart::By::power_off}};

inline constexpr auto rolling_keys = [](auto&& restart, auto&& key) {
  key("by", restart.by, kWaysToStop, About{"The fault by which each node stops."}.sparse());
  key("wait", restart.wait, Span{Duration::ms(1)},
      {"How long each node has to run again before the next one stops.", "10s"});
};

inline constexpr auto clock_keys = [](auto&& clock, auto&& key) {
  key("node", clock.who, Nodes{}, {.text = "The nodes whose clocks are wrong.", .examples = "n2, all", .needed = true});
  key("drift", clock.drift_ppm, kDrift,
      {"How much faster (or slower) the monotonic clock runs; all timers depend on it.", "200ppm, -5000ppm, 0.5%"});
  key("step", clock.step, kJump,
      About{"How far the wall clock jumps; nothing is decided by it.", "50ms, -1h"}.always_if(
          !clock.drift_ppm || clock.step != Duration{}));
};

inline std::vector<Word<DiskFault::What>> disk_faults() {
  std::vector<Word<DiskFault::What>> words;
  for (const FaultType& type : fault_types())
    if (const auto* disk = std::get_if<DiskFault>(&type.blank)) words.push_back({type.variant, disk->what});
  return words;
}

inline constexpr auto disk_fault_keys = [](auto&& disk, auto&& key) {
  key("node", disk.who, Nodes{}, {.text = "The nodes whose disks fail.", .examples = "n1, leader", .needed = true});
  key("fault", disk.what, disk_faults(),
      {.text =
           "lose_unsynced: a crash loses the writes that were not synced; torn_write: it loses a part of them; "
           "corrupt: the next start finds damaged data and drops it; rollback: the next start finds the data as "
           "it is now (of a node that is down: as before its last start), and drops it only if a peer has seen a later "
           "state; full: the next write stops the node; slow: each sync takes `latency`; hang: no sync ends before the "
           "fault does. For programs and servers, corrupt empties the directory, full makes writes fail that need "
           "space, flip_bit and cut_file damage one file, and io_error makes syncs fail. For built-in nodes these "
           "three act as corrupt, corrupt and full.",
       .needed = true});
  key("latency", disk.latency, Delay{},
      About{"With fault: slow, how long a sync takes. That of a built-in node ends at most a second after the fault."}
          .only_if(disk.what == DiskFault::What::slow));
  key("file", disk.file, Text{},
      {"With flip_bit or cut_file, one file is drawn from those that match; io_error strikes all of them.",
       "data/*.log", "all files"});
  key("offset", disk.offset, Whole{0}, {"With flip_bit, the byte; with cut_file, the new size.", "4096", "drawn"});
  key("once", disk.once, Truth{}, About{"With io_error, only the next such sync of each node fails."}.sparse());
};

inline constexpr std::array kShapes{Word{"halves", Shape::halves}, Word{"one", Shape::one},
                                    Word{"bridge", Shape::bridge}, Word{"ring", Shape::ring}};

inline constexpr auto shape_keys = [](auto&& partition, auto&& key) {
  key("shape", partition.shape, kShapes,
      {.text =
           "halves; one: a single node is alone; bridge: one node connects two halves; ring: each node is connected "
           "to a bare majority around it.",
       .needed = true});
};

inline constexpr auto run_keys = [](auto&& run, auto&& key) {
  key("node", run.who, Nodes{}, {.text = "The nodes on which it runs.", .examples = "n1, all", .needed = true});
  key("command", run.command, Text{},
      {.text = "A command line, as for `server`.", .examples = "mycli get a", .needed = true});
  key("prints", run.prints, Text{}, {"Some line of its output must match this regular expression.", "OK"});
};

inline constexpr auto input_keys = [](auto&& input, auto&& key) {
  key("node", input.who, Nodes{}, {.text = "The nodes that get it.", .examples = "n1, all", .needed = true});
  key("line", input.line, Line{},
      {.text = "The text, which may have placeholders. With `{event}`, the line is an event that must be delivered.",
       .examples = "put a 1",
       .needed = true});
};

// The kind of value that follows the key of a fault.
struct ValueOf {
  auto operator()(const auto&) const { return Nodes{}; }  // its `who`
  auto operator()(const RunCommand&) const { return Keys{run_keys}; }
  auto operator()(const InputLine&) const { return Keys{input_keys}; }
  auto operator()(const Partition&) const { return Groups{}; }
  auto operator()(const ShapedPartition&) const { return Keys{shape_keys}; }
  auto operator()(const Cut&) const { return Keys{ends_keys}; }
  auto operator()(const LinkFault&) const { return Keys{changed_link_keys}; }
  auto operator()(const ClockFault&) const { return Keys{clock_keys}; }
  auto operator()(const DiskFault&) const { return Keys{disk_fault_keys}; }
  auto operator()(const HealAll&) const { return All{}; }
};

// Calls `use` with the struct in the action and the kind of its value.
auto with_value(const Action& action, const auto& use) {
  return std::visit([&](const auto& one) { return use(one, ValueOf{}(one)); }, action);
}

// Each key of an action once.
inline std::vector<std::string> action_names() {
  std::vector<std::string> names;
  for (const FaultType& type : fault_types())
    if (names.empty() || names.back() != type.key) names.emplace_back(type.key);
  return names;
}

}  // namespace sim::format
