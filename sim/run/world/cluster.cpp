#include "sim/run/world/cluster.hpp"

#include <utility>

#include "core/client/hand_over.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/servers.hpp"

namespace sim {
namespace {

// Events that the last process accepted on disk, but died before it could record them as submitted.
void record_accepted(Member member, SimulatedHost& host, Recorder& recorder) {
  for (const core::EventRef& event : host.disk.synced().accepted_after(member, host.last_submitted)) {
    host.last_submitted = event->id;
    core::Record submit{.kind = core::Kind::submit, .node = member, .id = event->id};
    submit.event = event.get();
    recorder.on(submit);
  }
}

}  // namespace

Cluster::Cluster(const Scenario& scenario, std::uint64_t seed, Timeline& timeline, Network& network, Recorder& recorder,
                 Nodes& nodes, DecisionLog* decisions)
    : scenario_{scenario},
      timeline_{timeline},
      network_{network},
      recorder_{recorder},
      nodes_{nodes},
      decisions_{decisions},
      hosts_(scenario.group.size()),
      copies_{node_traits(scenario).use_simulated_disk && has_disk_fault(scenario, DiskFault::What::rollback)
                  ? std::make_unique<OldCopies>(scenario.group, hosts_, network)
                  : nullptr},
      transport_{scenario, timeline, network, recorder, decisions},
      steps_{hosts_, scenario, timeline, transport_, recorder, nodes.devices(), copies_.get()} {
  if (scenario.disk_latency) sync_latency_.emplace(*scenario.disk_latency);
  const LatencyTable* latency = sync_latency_ ? &*sync_latency_ : nullptr;
  for (std::size_t i = 0; i < hosts_.size(); ++i)
    hosts_[i].disk = Disk{latency, core::Rng::stream(seed, core::Purpose::disk, {i})};
  if (has_load_clients(scenario)) recorder.add_sink(desks_.emplace(scenario, timeline, hosts_, steps_));
}

void Cluster::start_all() {
  for (std::size_t i = 0; i < hosts_.size(); ++i)
    if (scenario_.group.members[i].founder)
      start_process(static_cast<Member>(i), core::Kind::start);
    else
      hosts_[i].status.present = false;
}

bool Cluster::run_next() {
  const StepRunner::Progress progress = steps_.run_next();
  if (progress == StepRunner::Progress::node_stops) on_own_stop(steps_.stopping_node());
  return progress != StepRunner::Progress::none;
}

void Cluster::on_own_stop(Member member) {
  const std::optional<Duration> delay = scenario_.servers ? scenario_.servers->restart_after : std::nullopt;
  if (delay && hosts_[member].kill_event == 0)
    hosts_[member].restart_event = timeline_.push({timeline_.now() + *delay, Due::Kind::kernel, member});
  crash(member);
}

void Cluster::stop_all() {
  for (SimulatedHost& host : hosts_) host.node.reset();
}

void Cluster::restart(Member member) {
  core::check(state(member) == ProcessState::down, "only a node that is down restarts");
  start_process(member, core::Kind::restart);
}

void Cluster::start_process(Member member, core::Kind kind) {
  SimulatedHost& host = hosts_[member];
  ++host.incarnation;
  host.restart_event = 0;
  const bool volatile_storage = scenario_.group.storage == core::Storage::memory && host.incarnation > 1;
  if (volatile_storage) host.disk.damage();
  if (copies_) copies_->on_start(member);
  const bool forgot = !host.disk.read(member, host.incarnation);
  host.node = nodes_.start({member, host.incarnation, forgot, host.disk});
  host.node->set_wall_clock(host.wall_clock_ahead);
  host.status = {.state = ProcessState::up, .leads = 0, .present = true};
  host.left = false;
  host.backlog.start = true;
  steps_.resume(member);
  if (desks_) desks_->on_start(member);
  record(kind, member, forgot && !volatile_storage);
  if (node_traits(scenario_).have_roles) {
    const core::Log& log = host.disk.synced().log;
    recorder_.on_stored(member, log.up_to(log.size()));
    record_accepted(member, host, recorder_);
  }
  nodes_.devices().on_start(member);
  if (TcpMesh* tcp = transport_.tcp()) tcp->on_start(member);
  drop_noticed_copies();
}

void Cluster::drop_noticed_copies() {
  for (Member member = 0; copies_ && member < hosts_.size(); ++member) {
    if (!copies_->is_noticed_now(member)) continue;
    crash(member);
    hosts_[member].disk.damage();
    restart(member);
  }
}

Network::Handle Cluster::change_links(const LinkChange& change) {
  const Network::Handle handle = network_.apply(change, scenario_.faults);
  transport_.drain();
  drop_noticed_copies();
  return handle;
}

void Cluster::on_kernel(const Due& due) {
  if (due.insertion_number() == hosts_[due.node()].kill_event) return crash(due.node());
  if (due.insertion_number() == hosts_[due.node()].restart_event) return restart(due.node());
  if (due.insertion_number() == hosts_[due.node()].hand_over_event) return watch_hand_over(due.node());
  nodes_.hardware().on_due(due);
  steps_.begin_sync(due.node());
  if (state(due.node()) == ProcessState::up) steps_.schedule_wakeup(due.node());
}

void Cluster::stop(Member member, bool power_off) {
  SimulatedHost& host = hosts_[member];
  core::check(host.status.state != ProcessState::down, "a node that is down cannot crash");
  host.status = {.state = ProcessState::down, .leads = 0, .present = !host.left};
  if (desks_) desks_->on_stop(member, power_off);
  host.node.reset();
  host.awaited_sync = 0;
  host.kill_event = host.hand_over_event = 0;
  const Disk::OnCrash writes = host.disk.crash(power_off);
  record(core::Kind::crash, member);
  nodes_.hardware().on_crash(member, writes, power_off);
  if (TcpMesh* tcp = transport_.tcp())
    tcp->on_stop(member, power_off);
  else if (!power_off && !node_traits(scenario_).use_sockets)
    break_connections(member);  // sockets tell their peers themselves
  steps_.discard_backlog(host);
}

// Each peer learns of a crash after the latency of its link, unless the link is closed.
void Cluster::break_connections(Member dead) {
  for (std::size_t i = 0; i < hosts_.size(); ++i) {
    const auto peer = static_cast<Member>(i);
    if (peer == dead || state(peer) == ProcessState::down || !network_.open(dead, peer)) continue;
    const core::Instant arrival = network_.latency_from(timeline_.now(), dead, peer);
    if (decisions_ != nullptr)
      decisions_->transmissions.push_back(
          {{dead, peer}, std::nullopt, 0, timeline_.now(), {.kind = Fate::Kind::arrives, .at = arrival}});
    timeline_.push({arrival, Due::Kind::link_down, peer, dead});
    recorder_.on_link_down({dead, peer});
  }
}

void Cluster::pause(Member member) {
  SimulatedHost& host = hosts_[member];
  core::check(host.status.state == ProcessState::up, "only a running node can be paused");
  host.status.state = ProcessState::paused;
  host.backlog.timers = true;
  nodes_.hardware().on_pause(member, true);
  if (TcpMesh* tcp = transport_.tcp()) tcp->on_pause(member, true);
  record(core::Kind::pause, member);
}

void Cluster::resume(Member member) {
  SimulatedHost& host = hosts_[member];
  core::check(host.status.state == ProcessState::paused, "only a paused node resumes");
  host.status.state = ProcessState::up;
  steps_.resume(member);
  nodes_.hardware().on_pause(member, false);
  if (TcpMesh* tcp = transport_.tcp()) tcp->on_pause(member, false);
  if (desks_) desks_->on_resume(member);
  record(core::Kind::resume, member);
  drop_noticed_copies();
}

void Cluster::join(Member member) {
  start_process(member, hosts_[member].incarnation == 0 ? core::Kind::start : core::Kind::restart);
}

void Cluster::leave(Member member) {
  hosts_[member].backlog.leave = true;
  steps_.resume(member);
}

void Cluster::remove(Member member) {
  for (std::size_t i = 0; i < hosts_.size(); ++i) {
    if (hosts_[i].status.state != ProcessState::up) continue;
    hosts_[i].backlog.removals.push_back(member);
    steps_.resume(static_cast<Member>(i));
  }
}

void Cluster::operate(Member member, std::uint32_t fault) {
  constexpr Duration kGracePeriod = Duration::s(10);
  SimulatedHost& host = hosts_[member];
  const auto in = [&](Duration time) { return timeline_.push({timeline_.now() + time, Due::Kind::kernel, member}); };
  if (!is_use(scenario_.faults[fault].action) && host.kill_event == 0) {
    const bool is_built_in = host.node->built_in() != nullptr;
    host.kill_event = in(is_built_in ? core::kLongestHandOver : kGracePeriod);
    if (is_built_in) host.hand_over_event = in({});
  }
  host.backlog.operations.push_back(fault);
  if (host.accepts_input()) steps_.resume(member);
}

void Cluster::watch_hand_over(Member member) {
  SimulatedHost& host = hosts_[member];
  const bool clients_wait = !host.waiting.empty() || (desks_ && desks_->has_waiting_clients(member));
  const bool is_done = host.accepts_input() && core::has_handed_over(*host.node->built_in(), member, clients_wait);
  const std::uint64_t next = timeline_.push({timeline_.now() + core::kHandOverCheck, Due::Kind::kernel, member});
  (is_done ? host.kill_event : host.hand_over_event) = next;
}

void Cluster::kill_if_terminating(Member member) {
  if (hosts_[member].kill_event != 0) crash(member);
}

void Cluster::submit(Member member, std::uint32_t load, const core::Submission& submission) {
  const Disk& disk = hosts_[member].disk;
  if (disk.hangs() || disk.slow()) block(member, core::kBlockedByDisk);
  steps_.submit(member, load, submission);
}

void Cluster::block(Member member, const char* reason) {
  const core::Details details{.text = reason};
  recorder_.on({.kind = core::Kind::blocked, .node = member, .more = &details});
}

void Cluster::record(core::Kind kind, Member member, bool forgot) {
  core::Record record;
  record.left = kind == core::Kind::crash && hosts_[member].left;
  record.kind = kind;
  record.node = member;
  if (kind == core::Kind::start || kind == core::Kind::restart) {
    record.number = hosts_[member].incarnation;
    record.seq = hosts_[member].disk.synced().applied();
    record.forgot = forgot;
  }
  recorder_.on(record);
}

void Cluster::set_condition(Member member, const MachineCondition& condition) {
  SimulatedHost& host = hosts_[member];
  if (host.clock.drift_ppm() != condition.drift_ppm) {
    host.clock.set_drift(timeline_.now(), condition.drift_ppm);
    if (host.status.state == ProcessState::up) steps_.schedule_wakeup(member);
  }
  host.wall_clock_ahead = condition.wall_clock_ahead;
  if (host.node) host.node->set_wall_clock(host.wall_clock_ahead);
  // A very slow disk is one that hangs, and that ends with its fault.
  const bool sync_outlasts_fault = host.awaited_sync != 0 && host.disk.slow() && condition.disk.slow == nullptr &&
                                   host.sync_due > timeline_.now() + Duration::s(1);
  if (host.disk.set(condition.disk) || sync_outlasts_fault)
    host.awaited_sync = timeline_.push({timeline_.now(), Due::Kind::sync, member});
  steps_.set_liar(member, condition.lies);
}

// The disk of a member that never started is empty.
void Cluster::damage_disk(Member member, DiskFault::What how) {
  if (how == DiskFault::What::rollback)
    return copies_ ? copies_->take(member) : nodes_.hardware().keep_old_copy(member);
  if (hosts_[member].incarnation > 0) hosts_[member].disk.damage();
}

bool Cluster::damage_file(Member member, const DiskFault& fault) {
  if (node_traits(scenario_).use_simulated_disk) return Machines::damage_file(member, fault);
  return hosts_[member].incarnation > 0 && nodes_.hardware().damage_file(member, fault);
}

std::vector<NodeStatus> Cluster::statuses() const {
  std::vector<NodeStatus> statuses;
  statuses.reserve(hosts_.size());
  for (const SimulatedHost& host : hosts_) statuses.push_back(host.status);
  return statuses;
}

// What a node has applied is on the disks of a quorum, even while it waits for its own.
const core::CityState* Cluster::city(Member member) const {
  const SimulatedHost& host = hosts_[member];
  return host.accepts_input() ? core::city_of(*host.node) : nullptr;
}

bool Cluster::submitted(core::EventId id) const {
  const core::EventId newest = hosts_[id.member()].last_submitted;
  return newest.origin == id.origin && newest.number >= id.number;
}

}  // namespace sim
