// A scenario as plain values. Only the decoder knows YAML.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/apps/city/plan.hpp"
#include "core/apps/key_value/key_value_plan.hpp"
#include "core/base/time.hpp"
#include "core/group/config.hpp"
#include "core/message/type.hpp"
#include "core/trace/record.hpp"
#include "sim/scenario/observe.hpp"
#include "sim/scenario/step.hpp"

namespace sim {

using core::Duration;
using core::Member;

// How long a message travels: a fixed time or a random distribution.
struct Latency {
  enum class Shape : std::uint8_t { fixed, uniform, normal, lognormal, exponential } shape = Shape::uniform;
  Duration a = Duration::ms(1);   // fixed: the value; uniform: least; normal, exponential: mean; lognormal: median
  Duration b = Duration::ms(10);  // uniform: most; normal: standard deviation; lognormal: 99th percentile
  friend bool operator==(const Latency&, const Latency&) = default;
};

constexpr std::uint32_t kTotalLoss = 1'000'000;  // ppm

// One direction of one link. Probabilities in parts per million.
struct LinkModel {
  Latency latency;
  std::uint32_t loss_ppm = 10'000;
  std::uint32_t duplicate_ppm = 0;
  std::uint32_t reorder_ppm = 0;                  // the share that may overtake; the rest is first in, first out
  std::uint64_t bits_per_second = 1'000'000'000;  // > 0
  friend bool operator==(const LinkModel&, const LinkModel&) = default;
};

// What the links between built-in nodes carry: single messages, or the packets of a live member's TCP and UDP.
enum class TransportModel : std::uint8_t { messages, tcp };

// A change of a link: members without a value leave it as it is.
struct LinkPatch {
  std::optional<Latency> latency;
  std::optional<std::uint32_t> loss_ppm, duplicate_ppm, reorder_ppm;
  std::optional<std::uint64_t> bits_per_second;
  std::vector<std::string> types{};  // of the messages that it changes, which others may overtake; empty: all

  void apply_to(LinkModel& model) const {
    model.latency = latency.value_or(model.latency);
    model.loss_ppm = loss_ppm.value_or(model.loss_ppm);
    model.duplicate_ppm = duplicate_ppm.value_or(model.duplicate_ppm);
    model.reorder_ppm = reorder_ppm.value_or(model.reorder_ppm);
    model.bits_per_second = bits_per_second.value_or(model.bits_per_second);
  }
};

// The nodes that a fault, a link or a workload concerns. Words such as `leader` are resolved when the fault strikes.
struct Atom {
  enum class Who : std::uint8_t {
    member,
    leader,
    followers,
    highest,
    lowest,
    minority,
    majority,
    random,
    crashed,
    all,
    it,
    follower
  };
  Who who = Who::member;
  Member member = core::kNobody;  // Who::member
  std::uint32_t count = 1;        // Who::random: how many, >= 1
  bool by_region = false;         // Who::member: the file has named its region
  friend bool operator==(const Atom&, const Atom&) = default;
};
using Target = std::vector<Atom>;
// network.regions, by name. The decoder has put their nodes wherever the file names them.
using Regions = std::map<std::string, Target, std::less<>>;
// The target has all nodes of the region by that name.
bool names_region(const Target& target, const Target& region);

struct LinkOverride {  // an item of network.links; later items win
  Target from, to;
  LinkPatch patch;
  bool both = false;
  std::optional<Latency> round_trip{};  // only while it is decoded: it becomes `both` and half the latency
};

// The values of each fault. All else about it is in its row of fault_table.cpp.
struct Crash {
  Target who;
  bool power_off = false;  // the machine stops, too: nobody is told, and what was not synced is lost
  bool orderly = false;    // `terminate`: the nodes get SIGTERM first
};
struct Restart {
  Target who;
};
// Each node in turn stops and restarts (after the fault's `for`). The next one follows when the last has run for
// `wait` again.
struct RollingRestart {
  Target who;
  Duration wait = Duration::s(5);
  enum class By : std::uint8_t { crash, power_off, terminate } by = By::crash;

  [[nodiscard]] Crash stop_of(Target nodes) const {
    return {.who = std::move(nodes), .power_off = by == By::power_off, .orderly = by == By::terminate};
  }
};
struct Pause {
  Target who;
};
struct Isolate {
  Target who;
};  // each of them alone
struct Partition {
  std::vector<Target> groups;
};  // nodes in no group are alone
enum class Shape : std::uint8_t { halves, one, bridge, ring };
struct ShapedPartition {
  Shape shape = Shape::halves;
};
struct Cut {
  Target from, to;
  bool both = false;
};
struct LinkFault {
  Target from, to;
  LinkPatch patch;
  bool both = false;
  std::optional<Latency> round_trip{};  // see LinkOverride
};
struct ClockFault {
  Target who;
  std::optional<std::int32_t> drift_ppm;  // of the monotonic clock, on which all timers depend; -200000 to 200000
  Duration step;                          // of the wall clock, by which nothing is decided; may be negative
};
struct DiskFault {
  enum class What : std::uint8_t {
    lose_unsynced,
    torn_write,
    corrupt,
    rollback,
    full,
    slow,
    hang,
    flip_bit,
    cut_file,
    io_error
  } what = What::lose_unsynced;
  Target who;
  Latency latency{Latency::Shape::fixed, Duration::ms(50), {}};  // slow: how long a sync takes
  std::string file{};                                            // flip_bit, cut_file, io_error: see file_pattern.hpp
  std::optional<std::uint64_t> offset{};                         // flip_bit, cut_file; no value: it is drawn
  bool once = false;                                             // io_error: only one sync fails at each node
};
// The group removes a member, dead or not: all nodes that run are told to ask for it.
struct Remove {
  Target who;
};
// The nodes send forged messages beside their true ones: see sim/run/world/forgery.hpp.
struct Liar {
  Target who;
};
// A command runs on the computers of servers.
struct RunCommand {
  Target who;
  std::string command{};
  std::string prints{};  // a pattern that some line of its output must match; "": none
};
// A line for the stdin of each node's first server.
struct InputLine {
  Target who;
  std::string line{};
};
constexpr std::string_view kEventPlaceholder = "{event}";  // in such a line: it makes an event of it
struct HealAll {};
// Ends all faults for `who`: crashed nodes restart, paused nodes resume, their clocks and disks work, and the links
// between them are open and as at the start. Everything else stays as it is: no later fault of the file strikes, and
// none ends.
struct Calm {
  Target who;
};
using Action = std::variant<Crash, Restart, Pause, Isolate, Partition, ShapedPartition, Cut, LinkFault, ClockFault,
                            DiskFault, HealAll, Calm, Remove, RollingRestart, Liar, RunCommand, InputLine>;

inline bool is_typed_event(const Action& action) {
  const auto* input = std::get_if<InputLine>(&action);
  return input != nullptr && input->line.find(kEventPlaceholder) != std::string::npos;
}
// `run` or `input`: what users and operators do, which is no trouble for the nodes.
bool is_use(const Action& action);

// It is a disk fault that destroys the synced state.
bool destroys_state(const Action& action);

// The fault can have a `for`: it does not itself end others, and can be undone.
bool can_end(const Action& action);

// The key of the action in the file; also its name in `fault` records.
std::string_view name_of(const Action& action);

struct At {
  Duration at;
};
struct Every {
  Duration every, from, until;
};  // `until` included; defaults: from = every, until = duration
// The nth record of a kind. With `node` only the records of that node count, with `type` only those of this type.
struct When {
  core::Kind kind{};
  std::uint64_t nth = 1;
  Duration plus;
  Member node = core::kNobody;
  std::string type{};               // of a message, an entry or a call; "": any
  std::string file{};               // of a call: see file_pattern.hpp
  std::optional<Duration> after{};  // earlier records do not count
  std::string log{};                // of a log record: a pattern for its line
  std::uint64_t bytes = 0;          // of a packet of servers: the size of its data; 0: any
};
using Trigger = std::variant<At, Every, When>;

struct Fault {
  Trigger trigger;
  Action action;
  std::optional<Duration>
      lasts;     // `for`: after this time the fault ends: crashed nodes restart, paused ones resume, links open
  int line = 0;  // in the file, for messages; 0: it is from elsewhere
};

struct SubmitLoad {
  Duration interval = Duration::ms(50);  // between two submissions; the `from` nodes submit in turn
  Target from{Atom{Atom::Who::all, core::kNobody, 1}};
  Duration start;
  Duration stop;
  std::uint32_t size = 100;             // payload bytes
  std::uint32_t chain = 1;              // events that depend on one another
  std::uint32_t kv_keys = 0;            // > 0: they are operations of the key-value store, on so many keys
  bool kv_fill = false;                 // they put `size` bytes into these keys, in turn
  std::uint32_t clients = 0;            // they begin at the `from` nodes; 0: each event goes straight to its node
  Duration patience = Duration::s(30);  // the timeout of the clients
};

// The clients of emergency dispatch: "car1", "ambulance1", "hospital1" and so on. Each is connected to one node, its
// server, and moves to another when that does not answer. The plan is CityPlan::dispatch.
struct DispatchLoad {
  // A client that is switched off for a while.
  struct Away {
    std::string who;
    Duration at, lasts;
  };
  std::uint32_t cars = 10, ambulances = 3, hospitals = 2;
  std::uint32_t beds = 4;                 // in each hospital
  Duration crash_every = Duration::s(5);  // the cars crash in turn
  Duration start, stop;                   // of the crash reports
  Duration leg = Duration::s(2);          // each drive: from dispatched to arrived, to transporting, to at_hospital
  Duration handover = Duration::s(5);     // from at_hospital to available
  Duration stay = Duration::s(30);        // how long a patient needs the bed
  Duration patience = Duration::s(5);     // how long a client waits for an answer before it tries another server
  std::vector<Away> away;
};

// What surrounds the traffic lights; their plan is CityPlan::lights.
constexpr std::uint32_t kMostLampDrift = 200'000;  // ppm
struct LightsLoad {
  std::uint32_t lamp_drift_ppm = 0;  // the clock rate of each lamp has a random error from -drift to +drift
  Duration cars_every;               // with `plan: demand`: the time between two reports of waiting cars; 0: no reports
};

class ProgramLauncher;  // sim/run/world/programs.hpp

// Where the seed makes a program switch threads: see sim/kernel/state/thread_order.hpp.
struct ThreadSwitches {
  std::uint32_t share_ppm = 20'000;  // of system calls and clock reads; 0: each thread runs until it waits
  Duration stall = Duration::ms(1);  // how long a thread is held back at most
  Member node = core::kNobody;       // kNobody: all
  Duration from{};
  std::optional<Duration> until{};
  friend bool operator==(const ThreadSwitches&, const ThreadSwitches&) = default;
};

// From this time on, the clients of a test have another rate.
struct RateChange {
  Duration at, interval;
  friend bool operator==(const RateChange&, const RateChange&) = default;
};

// The nodes are programs of others, and clients test them by Maelstrom's protocol (tools/programs/launch). Names are
// Maelstrom's, too.
struct TestLoad {
  std::vector<std::string> program;                 // their command lines: one for all, or one for each node
  std::shared_ptr<const ProgramLauncher> launcher;  // starts them
  std::string test = "broadcast";                   // what the clients do; "": there are none
  Duration interval = Duration::ms(200);            // mean time between two operations, of all clients together
  Duration start, stop;
  std::uint32_t concurrency = 0;                          // clients; 0: one for each node
  std::string topology = "grid";                          // broadcast: which nodes are neighbours
  bool total_availability = false;                        // each operation must succeed
  std::string consistency_model = "strict-serializable";  // of transactions; several have commas between them
  std::uint32_t key_count = 10;                           // transactions and logs: keys in use at a time
  std::uint32_t max_txn_length = 4;                       // operations
  std::uint32_t max_writes_per_key = 16;                  // then a new key replaces it
  std::uint32_t burst = 1;                                // so many requests at most reach a node together
  ThreadSwitches threads{};
  std::uint64_t program_seed = 0;     // of the random numbers that the programs draw; 0: the seed of the run
  std::string date{};                 // at the start: see start_date.hpp; "": the default
  Duration ready_by{};                // most drawn faults come later; no file says it: see probe_programs()
  bool no_program_seed = false;       // the file says `program_seed: 0`, so searches add none
  bool in_process = false;            // the programs are shared objects; set with `launcher`
  std::vector<RateChange> rate_at{};  // by time
  Duration set_up_by{};               // as `ready_by`, for all drawn faults
  // What the files of nodes in C++ show; set with `launcher`.
  bool has_monitor = false;
  bool monitor_judges_end = false;        // it overrides on_end()
  bool judges_agreement = false;          // they call deliver(), and the test has no events
  bool until_answered = false;            // one successful operation satisfies `nothing-answered`
  std::optional<Duration> stop_writes{};  // from then on, they only read
  bool bounds_drift = false;              // the file gives `timing.clock_drift_max`, so searches keep to it
  bool saves_later = false;               // they call save_later(); set with `launcher`
  bool is_built_in = false;               // `program: built-in`: the built-in nodes serve the test
  std::uint32_t chain = 1;                // so many events in a row depend each on the one before
};

// The node that a request is for, whichever that is in a run: see RunFacts::node_in().
enum class AskedRole : std::uint8_t { leader, follower, struck };

// One event, submitted once at `from` if that node runs at that time. It depends on the events in `after` that were
// accepted before. Where the nodes are programs, it is the request of a client: then it has a `request` and no name,
// and only `from`, the node that is asked, and `at` matter.
struct PlannedEvent {
  std::string name;  // unique in the file; others name it in `after`
  Member from = core::kNobody;
  Duration at;
  std::vector<std::uint32_t> after;  // indices in Scenario::events, ascending
  std::uint32_t size = 100;          // payload bytes
  std::string client{};              // that has given the event this number; "": none has
  std::uint64_t number = 1;
  std::string kv{};                 // "put x 1": it is this operation of the key-value store; "": it is not
  std::string request{};            // a JSON object: the body of the message
  std::optional<AskedRole> role{};  // of a request; then `from` is the first node
  friend bool operator==(const PlannedEvent&, const PlannedEvent&) = default;
};

// The fate of one message, in place of a random one by the link's model. A closed link still loses the message.
struct MessageFate {
  static constexpr std::uint64_t kAll = 0;  // as `nth`: each message that has no fate of its own

  core::Link link;
  // Without one: the notice that the sender's process has died, which can only `arrive`.
  std::optional<core::MessageType> type = core::MessageType{};
  std::uint64_t nth = 1;  // which message of this type on this link, counted from 1
  enum class What : std::uint8_t { drop, arrive, copy } what = What::drop;
  Duration at;           // arrive: when, in order or not; copy: when it arrives again. Never before it is sent.
  std::string called{};  // with MessageType::program: the type that the programs give it; "": any
  std::string event{};   // only messages that carry the single event of this name count; "": all

  // What sets its messages apart from the others of their type.
  [[nodiscard]] const std::string& lane() const { return event.empty() ? called : event; }
};

// A node joins the group or leaves it. A node that joins and has not left before does not run until then.
struct MembershipChange {
  enum class Kind : std::uint8_t { join, leave } kind = Kind::join;
  Target who;  // join: names only
  Duration at;
};

struct Expect {
  bool all_invariants = true;           // `invariants: all`
  std::vector<std::string> invariants;  // otherwise these; each must have something to judge
  std::vector<std::string> violations;  // must be violated
  std::vector<std::string> tolerated;   // may be violated
  Duration settle;                      // default: see settle.hpp
  struct FinalLeader {
    enum class Who : std::uint8_t { member, highest, any, none } who = Who::any;
    Member member = core::kNobody;
    friend bool operator==(const FinalLeader&, const FinalLeader&) = default;
  };
  std::optional<FinalLeader> final_leader;
  std::optional<Duration> leader_within;
  struct LeaderAt {
    Duration at;
    FinalLeader leader;
    friend bool operator==(const LeaderAt&, const LeaderAt&) = default;
  };
  std::vector<LeaderAt> leader_at;  // ascending, each time once
  std::optional<Duration> acked_within, available_within;
  bool delivered_all = false;
  bool completed_all = false;  // `completed: all`
  struct Count {
    core::Kind kind{};
    std::uint64_t count = 0;
    std::string type{};  // with Kind::send: only messages of this type count

    [[nodiscard]] std::string name() const { return type.empty() ? std::string{name_of(kind)} : type; }
    [[nodiscard]] bool is_of_all(core::Kind wanted) const { return kind == wanted && type.empty(); }
    friend bool operator==(const Count&, const Count&) = default;
  };
  using Counts = std::vector<Count>;
  Counts at_least, at_most;
  std::vector<std::uint32_t> order;        // indices in Scenario::events: each is delivered before the next one
  std::vector<std::uint32_t> delivered{};  // likewise: each is delivered at every live node
  std::optional<std::uint64_t> leader_changes{}, false_suspicions{};  // at most
  std::optional<Duration> suspected_within{};
  std::optional<Duration> two_leaders_at_most{};
  using MessageCounts = std::vector<std::pair<std::string, std::uint64_t>>;  // by type
  MessageCounts sent_at_most{};
  std::string command{};               // judges the trace; "": none
  std::vector<std::string> judged{};   // rules of programs and servers, each of which must have something to judge
  std::optional<Duration> overtime{};  // its limit; with a value, all that is judged at the end may take so long
};

// What a sync makes durable of the files of programs: see sim/kernel/disk/journal.hpp.
enum class DiskModel : std::uint8_t { posix, ext4 };

class CommandLauncher;  // sim/run/record/trace_command.hpp
class EventContent;     // sim/run/world/workload.hpp
struct Servers;         // sim/scenario/servers.hpp

// Where a scenario comes from. None of this changes its runs.
struct ScenarioSource {
  std::string file;                    // as given on the command line; "" when made by code
  std::vector<std::string> included;   // the files that it includes
  std::string saved_failure;           // the rule that its heading names: see saved_failure.hpp; "": it has none
  std::vector<std::string> overrides;  // of values of the file, by its `matrix` or by --set: "nodes=3"
};

struct Scenario : ScenarioSource {
  std::string name;
  std::string description;
  std::uint64_t seed = 1;
  Duration duration = Duration::s(60);
  core::Config group;
  std::map<Member, core::Config> own_settings;  // of nodes whose files differ from the group's
  LinkModel network;
  std::vector<LinkOverride> links;
  Regions regions{};
  std::optional<Latency> disk_latency;  // of a sync; no value: a sync takes no time
  std::vector<SubmitLoad> workload;
  std::vector<PlannedEvent> events;
  std::optional<DispatchLoad> dispatch;
  std::optional<LightsLoad> lights;
  std::vector<MessageFate> messages;  // a message is dropped, or it arrives and is copied at most once
  std::vector<MembershipChange> membership;
  std::vector<Fault> faults;
  std::optional<TestLoad> test;    // no value: the nodes are core::Node. With `events`, clients ask only these
  std::vector<PlannedStep> steps;  // of a settled group; then only the group is set of all the above
  Expect expect;
  std::shared_ptr<const EventContent> event_content{};  // null: events are dots, as many as their `size`
  std::shared_ptr<const Servers> servers{};             // if set, so is `test`, and the nodes are computers
  DiskModel disk_model = DiskModel::posix;
  TransportModel transport = TransportModel::messages;
  Observe observe{};
  std::shared_ptr<const CommandLauncher> command_launcher{};  // null: `expect.command` is not run
};

// The load number of reports of waiting cars: after those of `workload` and `events`.
inline std::uint32_t traffic_load(const Scenario& scenario) {
  return static_cast<std::uint32_t>(scenario.workload.size() + scenario.events.size());
}

// The load number of what the clients of dispatch submit.
inline std::uint32_t dispatch_load(const Scenario& scenario) {
  return traffic_load(scenario) + 1;
}

// The number of events that the load submits while all its nodes run.
std::uint64_t submissions(const SubmitLoad& load);

// The node at this place in a file that gives only their number.
core::MemberInfo numbered_member(std::size_t index);

// The node is there from the start: it does not join before it ever leaves.
bool founds(const Scenario& scenario, Member member);

// The key-value store runs in groups that have operations for it.
bool uses_key_value(const Scenario& scenario);

// Completes the settings of the group and of each node, when all else is known.
void seal(Scenario& scenario);

inline bool has_clients(const Scenario& scenario) {
  return scenario.test && !scenario.test->test.empty();
}

// Some `submit` load has clients.
bool has_load_clients(const Scenario& scenario);

// Some fault can take back writes that were not synced.
bool can_lose_writes(const Scenario& scenario);
// The files of programs are on a simulated disk. Without servers, that is so only if a fault needs it.
bool simulates_files(const Scenario& scenario);
bool has_disk_fault(const Scenario& scenario, DiskFault::What what);

// The test ends with reads that must show all that was acknowledged.
bool reads_at_end(std::string_view test);

// How long the nodes may recover from faults between the last request and these reads.
Duration recovery_time(const TestLoad& load, Duration run);
// When the clients make their last request that is no read.
inline Duration end_of_writes(const TestLoad& load) {
  return std::min(load.stop_writes.value_or(load.stop), load.stop);
}

// Programs deliver events in this test, and the ordering invariants apply.
bool judges_order(const TestLoad& test);
// The end of the run shows what the nodes have kept: by final reads, or by their deliveries.
bool shows_losses_at_end(const TestLoad& test);
// In `causal-order`, each node may have an order of its own.
bool orders_may_differ(const Scenario& scenario);

// The names of all invariants (invariants.hpp), in the same order.
const std::vector<std::string>& invariant_names();

}  // namespace sim
