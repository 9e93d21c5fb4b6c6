#include "tools/live/emulator/live_cluster.hpp"

#include <sys/wait.h>

#include <fstream>
#include <stdexcept>
#include <tuple>
#include <utility>

#include "core/base/check.hpp"
#include "core/client/hand_over.hpp"
#include "net/port/clock.hpp"
#include "sim/hardware/machine/clock.hpp"
#include "tools/live/emulator/node_process.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Member;
using sim::ProcessState;

constexpr core::Duration kStartTimeout = core::Duration::s(20);

// What a power failure during a write leaves: a log whose end cannot be read.
void tear(const std::filesystem::path& log) {
  std::ofstream(log, std::ios::binary | std::ios::app) << std::string(1'000, '\x5A');
}

// Members whose process is up.
std::vector<Member> running(const std::vector<sim::NodeStatus>& statuses) {
  std::vector<Member> members;
  for (std::size_t i = 0; i < statuses.size(); ++i)
    if (statuses[i].state == ProcessState::up) members.push_back(static_cast<Member>(i));
  return members;
}

}  // namespace

LiveCluster::LiveCluster(const LiveRunOptions& run, const net::Addresses& addresses, sim::Network& network,
                         SharedMemoryLog& log, TraceMerger& records, LiveLamps& lamps, sim::Recorder& recorder)
    : run_{run},
      scenario_{*run.scenario},
      addresses_{addresses},
      network_{network},
      log_{log},
      records_{records},
      lamps_{lamps},
      recorder_{recorder},
      nodes_(scenario_.group.size()),
      newest_(sim::dispatch_load(scenario_) + 1) {}

// Suspends all processes before the first is killed, so that none records that another's connection broke.
LiveCluster::~LiveCluster() {
  for (Node& node : nodes_)
    if (node.status.state == ProcessState::up) node.process.suspend();
}

void LiveCluster::start_all() {
  std::vector<Member> founders;
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    nodes_[i].status.present = scenario_.group.members[i].founder;
    if (nodes_[i].status.present) founders.push_back(static_cast<Member>(i));
  }
  for (const Member member : founders) start(member);
  for (const Member member : founders)
    if (!nodes_[member].process.wait_for_byte(kStartTimeout))
      throw std::runtime_error("the process of " + scenario_.group.members[member].name + " did not start");
  log_.set_origin(net::machine_time());
  for (const Member member : founders) nodes_[member].process.send(kGo);
}

// Nodes that restart together all listen before the first connects, or it would suspect the slower ones.
void LiveCluster::let_restarted_go() {
  if (restarted_.size() > 1)
    for (const Member member : restarted_) std::ignore = nodes_[member].process.wait_for_byte(kStartTimeout);
  for (const Member member : std::exchange(restarted_, {})) nodes_[member].process.send(kGo);
}

void LiveCluster::start(Member member) {
  Node& node = nodes_[member];
  if (std::exchange(node.is_without_power, false)) reset_connections(member);
  const NodeSetting setting{.run = run_,
                            .addresses = addresses_,
                            .self = member,
                            .incarnation = ++node.incarnation,
                            .damage = std::exchange(node.damaged, false),
                            .submitted = node.submitted};
  node.process.start(scenario_.group.members[member].name,
                     [&](int connection) { run_node_process(setting, log_, connection); });
  node.status = {.state = ProcessState::up, .leads = 0, .present = true};
}

void LiveCluster::poll() {
  let_restarted_go();
  records_.collect(running(statuses()), *this);
  for (const core::LampReport& report : lamps_.on_timer()) send_control(lamps_.keeper_of(report.lamp), report);
  for (Node& node : nodes_) node.process.flush();
  for (Member member = 0; member < nodes_.size(); ++member) {
    if (const auto status = nodes_[member].process.exit_status()) on_exit(member, *status);
    if (log_.now() >= nodes_[member].kill_at) crash(member);
  }
}

void LiveCluster::reset_connections(Member member) {
  told_.push_back({.kind = sim::MemberLine::Kind::reset, .member = member});
}

void LiveCluster::operate(Member member, std::uint32_t) {
  if (nodes_[member].kill_at != core::Instant::never()) return;
  nodes_[member].kill_at = log_.now() + core::kLongestHandOver;
  send_control(member, Terminate{});
}

void LiveCluster::kill_if_terminating(Member member) {
  if (nodes_[member].kill_at != core::Instant::never()) crash(member);
}

void LiveCluster::on_record(core::Record& record) {
  Node& node = nodes_[record.node];
  if (record.kind == Kind::role) node.status.leads = record.role == core::Role::leader ? record.epoch : 0;
  if (record.kind == Kind::submit) node.submitted = record.id;
  if (record.kind == Kind::deliver) delivered_ = std::max(delivered_, record.seq);
  if (record.kind != Kind::submit && record.kind != Kind::reject) return;
  for (std::uint32_t load = 0; load < newest_.size(); ++load) {
    if (record.number == 0 || newest_[load].ticket != record.number) continue;
    newest_[load].id = record.id;
    recorder_.on_accepted(record.id, load);
  }
  record.number = 0;  // the ticket is not part of the trace
}

void LiveCluster::on_lamp_command(const core::LampCommand& command) {
  const core::LampReport answer = lamps_.execute(command);
  send_control(lamps_.keeper_of(answer.lamp), answer);
}

// A message to a node that is down is lost.
void LiveCluster::send_control(Member member, const ControlMessage& message) {
  let_restarted_go();
  if (nodes_[member].process.started()) nodes_[member].process.send(to_bytes(message));
}

// A process has ended by itself. If it knew that it would, it has begun a record before it closed its connections.
void LiveCluster::on_exit(Member member, int status) {
  const auto ended = [status](NodeEnd how) {
    return WIFEXITED(status) && WEXITSTATUS(status) == static_cast<int>(how);
  };
  if (!ended(NodeEnd::left) && !ended(NodeEnd::halted) && !ended(NodeEnd::disk_full))
    problems_.push_back("the process of " + scenario_.group.members[member].name + " ended by itself" +
                        (WIFSIGNALED(status) ? ", by signal " + std::to_string(WTERMSIG(status)) : ""));
  log_.write_change(to_bytes(SilenceChange{member, false}));
  record_end(member, ended(NodeEnd::left), log_.complete_until({&member, 1}));
}

void LiveCluster::record_end(Member member, bool left, core::Instant since) {
  Node& node = nodes_[member];
  node.status = {.state = ProcessState::down, .leads = 0, .present = !left};
  records_.collect_last(member, *this);
  node.status.leads = 0;  // the last records may say that it led
  node.kill_at = core::Instant::never();
  if (!node.is_without_power) reset_connections(member);
  core::Record record{.kind = Kind::crash, .node = member};
  record.left = left;
  records_.on_stop(record, since);
}

void LiveCluster::crash(Member member) {
  log_.write_change(to_bytes(SilenceChange{member, false}));
  kill(member);
}

// The silence outlasts a restart, because a peer may notice the end of the old connection at any later time.
void LiveCluster::power_off(Member member) {
  log_.write_change(to_bytes(SilenceChange{member, true}));
  nodes_[member].is_without_power = true;
  kill(member);
}

void LiveCluster::kill(Member member) {
  Node& node = nodes_[member];
  core::check(node.status.state != ProcessState::down, "a node that is down cannot crash");
  const core::Instant killed_at = log_.now();
  node.process.kill();
  std::erase(restarted_, member);
  if (node.condition.disk.on_crash == sim::Disk::OnCrash::torn_write &&
      scenario_.group.storage == core::Storage::durable)
    tear(run_.folder / scenario_.group.members[member].name / "store.db-wal");
  record_end(member, false, killed_at);
}

void LiveCluster::restart(Member member) {
  core::check(state(member) == ProcessState::down, "only a node that is down restarts");
  start(member);
  restarted_.push_back(member);
}

void LiveCluster::pause(Member member) {
  Node& node = nodes_[member];
  core::check(node.status.state == ProcessState::up, "only a running node can be paused");
  let_restarted_go();
  const core::Instant suspended_at = log_.now();
  if (const auto status = node.process.suspend()) return on_exit(member, *status);
  node.status.state = ProcessState::paused;
  records_.read(member, *this);
  records_.on_stop(core::Record{.kind = Kind::pause, .node = member}, suspended_at);
}

void LiveCluster::resume(Member member) {
  Node& node = nodes_[member];
  core::check(node.status.state == ProcessState::paused, "only a paused node resumes");
  node.status.state = ProcessState::up;
  records_.on(core::Record{.kind = Kind::resume, .node = member});
  node.process.resume();
  send_control(member, EnvironmentChanged{});
}

void LiveCluster::write_change(const EnvironmentChange& change) {
  records_.on_change();
  log_.write_change(to_bytes(change));
  for (const Member member : running(statuses())) send_control(member, EnvironmentChanged{});
}

sim::Network::Handle LiveCluster::change_links(const sim::LinkChange& change) {
  write_change(change);
  return network_.apply(change, scenario_.faults);
}

void LiveCluster::remove(Member member) {
  for (const Member one : running(statuses())) send_control(one, RemoveMember{member});
}

void LiveCluster::set_condition(Member member, const sim::MachineCondition& condition) {
  const sim::MachineCondition old = std::exchange(nodes_[member].condition, condition);
  if (old.drift_ppm != condition.drift_ppm)
    write_change(
        ClockChange{log_.now(), member, static_cast<std::uint32_t>(condition.drift_ppm + sim::Clock::kMostPpm)});
  if (old.lies != condition.lies) write_change(LiarChange{member, condition.lies});
  const sim::Disk::Condition& disk = condition.disk;
  if (old.disk.full == disk.full && old.disk.hangs == disk.hangs && old.disk.slow == disk.slow) return;
  DiskChange change{.member = member, .full = disk.full, .hangs = disk.hangs, .slow = std::nullopt};
  if (disk.slow != nullptr) change.slow = disk.slow_by;
  write_change(change);
}

// A member that has never started has nothing on its disk yet.
void LiveCluster::damage_disk(Member member, sim::DiskFault::What) {
  if (nodes_[member].incarnation > 0) nodes_[member].damaged = true;
}

void LiveCluster::submit(Member member, std::uint32_t load, const core::Submission& submission) {
  const sim::Disk::Condition& disk = nodes_[member].condition.disk;
  if (disk.hangs || disk.slow != nullptr) block(member, core::kBlockedByDisk);
  newest_[load] = {++ticket_, {}};
  SubmitEvent message{submission, ticket_};
  if (const std::size_t loads = scenario_.workload.size(); load >= loads && load < sim::traffic_load(scenario_))
    message.single = static_cast<std::uint32_t>(load - loads);
  send_control(member, message);
}

void LiveCluster::block(Member member, const char* reason) {
  const core::Details details{.text = reason};
  records_.on({.kind = Kind::blocked, .node = member, .more = &details});
}

bool LiveCluster::submitted(core::EventId id) const {
  const core::EventId newest = nodes_[id.member()].submitted;
  return newest.origin == id.origin && newest.number >= id.number;
}

std::vector<sim::NodeStatus> LiveCluster::statuses() const {
  std::vector<sim::NodeStatus> statuses;
  statuses.reserve(nodes_.size());
  for (const Node& node : nodes_) statuses.push_back(node.status);
  return statuses;
}

}  // namespace tools
