// One row for each fault. The keys of its value, if it has any, are in format_faults.hpp.
#include "sim/scenario/faults.hpp"

namespace sim {

std::span<const FaultType> fault_types() {
  using namespace effect;
  using Disk = DiskFault::What;
  constexpr std::string_view kDiskWorks = "the disk of {nodes} works again";
  // clang-format off
  static const std::vector<FaultType> all{
      {.key = "crash", .blank = Crash{}, .effects = kStop,
       .about = "The nodes stop at once; with `for` they restart.", .examples = "leader, n1, random(2)",
       .check = "`crash`", .drawn = true, .search = FaultKind::crash, .joins = true},
      {.key = "power_off", .blank = Crash{.who = {}, .power_off = true}, .effects = kStop | kLoseWrites,
       .about = "As `crash`, but the machines stop too: peers notice only silence, and writes that were not synced "
                "are lost.", .examples = "all, leader",
       .begins = "the power of {nodes} fails", .ends = "the power of {nodes} is back",
       .live = "keeps unsynced writes", .check = "`hang`, then `crash`",
       .search = FaultKind::power_off, .joins = true},
      {.key = "terminate", .blank = Crash{.who = {}, .orderly = true}, .effects = kStop | kSignal,
       .about = "As `crash`, but servers get SIGTERM. They are killed if they have not ended after 10 s, or when "
                "`for` is over.", .examples = "n2",
       .begins = "the servers of {nodes} get SIGTERM",
       .played_by = PlayedBy::servers, .refusal = "this sends SIGTERM to servers; use 'crash', as in 'crash: n1'",
       .search = FaultKind::terminate, .joins = true},
      {.key = "run", .blank = RunCommand{}, .effects = kUse,
       .about = "A command runs beside the servers.",
       .begins = "run on {nodes}: {values}", .noun = "'run'", .played_by = PlayedBy::servers},
      {.key = "input", .blank = InputLine{}, .effects = kUse,
       .about = "The first server of a node gets a line on its stdin.",
       .begins = "input for {nodes}: {values}", .noun = "'input'", .played_by = PlayedBy::servers},
      {.key = "restart", .blank = Restart{}, .effects = kStart,
       .about = "Crashed nodes start again.", .examples = "crashed, n1",
       .check = "`restart`", .drawn = true, .joins = true},
      {.key = "pause", .blank = Pause{}, .effects = kPause,
       .about = "The nodes stop for a while and go on with what they knew.", .examples = "leader, n2",
       .check = "`suspect`", .drawn = true, .search = FaultKind::pause, .joins = true},
      {.key = "isolate", .blank = Isolate{}, .effects = kCloseLinks,
       .about = "Each of the nodes is cut off from all others.", .examples = "leader",
       .begins = "{nodes} {is} isolated: {links}", .ends = "isolate ends: {links}",
       .check = "`lose`, `suspect`", .drawn = true, .search = FaultKind::partition, .joins = true},
      {.key = "partition", .blank = Partition{}, .effects = kCloseLinks,
       .about = "Which nodes are connected: groups of nodes (a node in no group is alone), also as `n1 n2 | n3`; or "
                "a shape, also by its name alone.", .examples = "[[n1, n2], [n3]], n1 n2 | n3, halves, {shape: bridge}",
       .begins = "partition: {links}", .ends = "partition ends: {links}",
       .check = "`lose`, `suspect`", .drawn = true, .search = FaultKind::partition, .cost = 1},
      {.key = "partition", .blank = ShapedPartition{}, .effects = kCloseLinks,
       .about = "A partition by its shape.",
       .begins = "partition: {links}", .ends = "partition ends: {links}",
       .check = "`lose`, `suspect`", .drawn = true, .search = FaultKind::partition, .cost = 6},
      {.key = "cut", .blank = Cut{}, .effects = kCloseLinks,
       .about = "Links are cut, in one direction only unless `both` is true.",
       .begins = "cut: {links}", .ends = "cut ends: {links}",
       .check = "`lose`, `suspect`", .drawn = true, .search = FaultKind::partition, .joins = true},
      {.key = "link", .blank = LinkFault{}, .effects = kDegradeLinks,
       .about = "Links become worse.",
       .begins = "{ends}: {values}", .ends = "{ends}: end of {values}",
       .check = "`lose`, `duplicate`", .drawn = true, .search = FaultKind::link},
      {.key = "clock", .blank = ClockFault{}, .effects = kClock,
       .about = "Clocks are wrong: their rate, or the time of day that they show.",
       .begins = "the clock of {nodes} {values}", .ends = "the clock of {nodes} works again",
       .check = "`fire`", .drawn = true, .search = FaultKind::clock},

      {.key = "disk", .variant = "lose_unsynced", .blank = DiskFault{Disk::lose_unsynced, {}},
       .effects = kDisk | kLoseWrites, .about = "Disks fail.",
       .begins = "the disk of {nodes} will lose all unsynced writes in a crash", .ends = kDiskWorks,
       .live = "keeps unsynced writes", .check = "`hang`, then `crash`",
       .drawn = true, .search = FaultKind::power_off, .cost = 1},
      {.key = "disk", .variant = "torn_write", .blank = DiskFault{Disk::torn_write, {}}, .effects = kDisk | kLoseWrites,
       .begins = "the disk of {nodes} will keep a part of the unsynced writes in a crash", .ends = kDiskWorks,
       .live = "keeps unsynced writes", .check = "`crash_after`",
       .drawn = true, .search = FaultKind::torn_write, .cost = 1},
      {.key = "disk", .variant = "corrupt", .blank = DiskFault{Disk::corrupt, {}}, .effects = kDamage,
       .begins = "the disk of {nodes} is corrupt: the next start will find no usable state", .noun = "a corrupt disk",
       .drawn = true, .search = FaultKind::corrupt, .cost = 1},
      {.key = "disk", .variant = "rollback", .blank = DiskFault{Disk::rollback, {}}, .effects = kDamage,
       .begins = "the disk of {nodes} will go back to an old copy at the next start", .noun = "an old copy of a disk",
       .live = "cannot bring back an old copy of a disk; use `run`, or `fault: corrupt`", .live_refuses = true,
       .drawn = true, .search = FaultKind::rollback, .cost = 1},
      {.key = "disk", .variant = "full", .blank = DiskFault{Disk::full, {}}, .effects = kDisk | kFailWrites,
       .begins = "the disk of {nodes} is full: the next write will stop the node",
       .begins_on_files = "the disk of {nodes} is full: files cannot grow", .ends = kDiskWorks,
       .drawn = true, .search = FaultKind::full, .cost = 1},
      {.key = "disk", .variant = "slow", .blank = DiskFault{Disk::slow, {}}, .effects = kDisk | kDelaySyncs,
       .begins = "the disk of {nodes} is slow: a sync takes {values}", .ends = kDiskWorks,
       .check = "`hang`, then `sync`", .drawn = true, .search = FaultKind::slow, .cost = 1},
      {.key = "disk", .variant = "hang", .blank = DiskFault{Disk::hang, {}}, .effects = kDisk | kDelaySyncs,
       .begins = "the disk of {nodes} hangs: no sync ends", .ends = kDiskWorks,
       .check = "`hang`", .drawn = true, .search = FaultKind::hang, .cost = 1},
      {.key = "disk", .variant = "flip_bit", .blank = DiskFault{Disk::flip_bit, {}}, .effects = kDamage | kOneFile,
       .begins = "the disk of {nodes} flips a bit{values}", .noun = "the damage to a file",
       .search = FaultKind::flip_bit, .cost = 1},
      {.key = "disk", .variant = "cut_file", .blank = DiskFault{Disk::cut_file, {}}, .effects = kDamage | kOneFile,
       .begins = "the disk of {nodes} cuts a file short{values}", .noun = "the damage to a file",
       .search = FaultKind::cut_file, .cost = 1},
      {.key = "disk", .variant = "io_error", .blank = DiskFault{Disk::io_error, {}}, .effects = kDisk | kFailWrites,
       .begins = "the disk of {nodes} has errors: the next write will stop the node",
       .begins_on_files = "the disk of {nodes} has errors: {values}", .ends = kDiskWorks,
       .search = FaultKind::io_error, .cost = 1},

      {.key = "heal", .blank = HealAll{}, .effects = kHeal,
       .about = "All faults in force end, but for crashes and lost data on disks.", .examples = "all",
       .begins = "heal: {links}", .drawn = true},
      {.key = "calm", .blank = Calm{}, .effects = kCalm,
       .about = "These nodes run, and the links between them are open, from now on; all other faults stay as they "
                "are, and no new one strikes.", .examples = "majority, [n1, n2]",
       .begins = "no more faults for {nodes}: {links}", .drawn = true},
      {.key = "remove", .blank = Remove{}, .effects = kRemove,
       .about = "The group removes these members, dead or not: they have no vote any more. Needs a quorum.",
       .examples = "n1", .begins = "the group is to remove {nodes}",
       .played_by = PlayedBy::group_members, .refusal = "programs are no members of a group; use crash",
       .check = "`leave`", .drawn = true, .search = FaultKind::remove},
      {.key = "rolling_restart", .blank = RollingRestart{}, .effects = kStopInTurn,
       .about = "One node after the other stops, restarts after `for`, and runs for `wait` before the next one "
                "follows: in the order of the list; of those that a word means, the leader comes last.",
       .examples = "all, [n1, n2, n3]", .check = "`crash`, `restart`", .search = FaultKind::crash, .cost = 2},
      {.key = "liar", .blank = Liar{}, .effects = kLie,
       .about = "Beside their true messages the nodes send forged ones: a false rank, old and huge epochs, a second "
                "leader, entries that contradict the log.", .examples = "n2, leader",
       .begins = "the lies of {nodes} begin", .ends = "the lies of {nodes} end",
       .played_by = PlayedBy::built_in_nodes,
       .refusal = "only messages of bellwether's own protocol can be forged; leave it out", .drawn = true},
  };
  // clang-format on
  return all;
}

}  // namespace sim
