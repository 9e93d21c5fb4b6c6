#include "sim/run/world/step_runner.hpp"

#include <algorithm>
#include <utility>

#include "core/base/prefetch.hpp"
#include "sim/run/world/flatten.hpp"
#include "sim/run/world/forgery.hpp"

namespace sim {

StepRunner::StepRunner(std::vector<SimulatedHost>& hosts, const Scenario& scenario, Timeline& timeline,
                       Transport& transport, Recorder& recorder, Devices& devices, OldCopies* copies)
    : hosts_{hosts},
      timeline_{timeline},
      transport_{transport},
      recorder_{recorder},
      devices_{devices},
      copies_{copies},
      executor_{transport, recorder, devices},
      group_{scenario.group},
      liars_{group_.size()},
      newest_(dispatch_load(scenario) + std::size_t{1}) {}

BELLWETHER_FLATTEN void StepRunner::on_event(const Due& due) {
  switch (due.kind()) {
    case Due::Kind::wake:
      return on_timer(due);
    case Due::Kind::sync:
      return on_synced(due);
    case Due::Kind::device_report:
      return handle_or_queue(due);
    default:
      if (transport_.open(due)) return handle_or_queue(due);
      if (due.kind() != Due::Kind::link_down) transport_.drop_at_closed_link(due);
  }
}

// A node learns of a broken connection from its own kernel, also behind a closed link.
bool StepRunner::take_tcp_input() {
  const std::optional<Due> input = transport_.tcp()->take_input();
  if (input) input->kind() == Due::Kind::link_down ? handle_or_queue(*input) : on_event(*input);
  return input.has_value();
}

// A pipeline: as an event comes nearer, each stage follows a pointer that the stage before has fetched.
void StepRunner::prefetch(std::span<const Due> events) const {
  constexpr std::size_t kStage = 3;  // events; they take about as long as an access to the main memory
  const auto node_ahead = [&](std::size_t place) {
    return place < events.size() ? hosts_[events[place].node()].node.get() : nullptr;
  };
  if (4 * kStage < events.size()) {
    const Due& due = events[4 * kStage];
    core::prefetch_line(&hosts_[due.node()]);
    if (due.kind() == Due::Kind::deliver) transport_.prefetch(due);
  }
  core::prefetch_line(node_ahead(3 * kStage));
  if (const Actor* node = node_ahead(2 * kStage)) node->prefetch();
  if (const Actor* node = node_ahead(kStage); node != nullptr && events[kStage].kind() == Due::Kind::deliver)
    node->prefetch(events[kStage].peer());
}

void StepRunner::handle_or_queue(const Due& due) {
  SimulatedHost& host = hosts_[due.node()];
  if (host.status.state == ProcessState::down) return drop(due);
  if (!host.accepts_input()) return host.backlog.arrivals.push_back(due);
  handle(host, due);
  if (batch_.done()) batch_.effects.tell_notes(recorder_);
  if (batch_.done() && !recorder_.has_triggered()) return schedule_wakeup(due.node());  // as with most heartbeats
  begin_step(due.node());
}

// Whatever reaches a dead process is lost.
void StepRunner::drop(const Due& due) {
  if (due.kind() == Due::Kind::device_report) devices_.take_report(due);
  if (due.kind() == Due::Kind::deliver || due.kind() == Due::Kind::deliver_copy) transport_.drop_at_dead_node(due);
}

void StepRunner::discard_backlog(SimulatedHost& host) {
  for (EffectBatch& step : std::exchange(host.waiting, {})) executor_.release(step);
  host.all_written = 0;
  const HostBacklog backlog = std::exchange(host.backlog, {});
  for (std::size_t i = backlog.handled; i < backlog.arrivals.size(); ++i) drop(backlog.arrivals[i]);
}

void StepRunner::handle(SimulatedHost& host, const Due& due) {
  if (due.kind() == Due::Kind::link_down) return host.node->on_link_down(local_time(host), due.peer(), batch_.effects);
  if (due.kind() == Due::Kind::device_report)
    return host.node->on_device(local_time(host), devices_.take_report(due), batch_.effects);
  transport_.received(due);
  if (copies_ != nullptr) copies_->on_message(timeline_.now(), due.node(), transport_.message(due));
  host.node->on_message(local_time(host), transport_.message(due), batch_.effects);
  if (liars_.has(due.peer()))
    if (const auto lie = forgery_after(transport_.message(due), due.node(), group_))
      host.node->on_message(local_time(host), *lie, batch_.effects);
  transport_.release(due.arg);
}

// Nearly every message moves some timer to a later time. The wake-up in the timeline is then left as it is, and
// replaced only when it comes: so messages cost the queue nothing. A wake-up that was replaced by an earlier one is
// ignored.
void StepRunner::on_timer(const Due& due) {
  SimulatedHost& host = hosts_[due.node()];
  if (host.next_wakeup != due.at) return;
  host.next_wakeup = core::Instant::never();
  if (!host.accepts_input()) {
    host.backlog.timers = host.status.state != ProcessState::down;
    return;
  }
  if (host.node->next_timer() > local_time(host)) return schedule_wakeup(due.node());
  fire_timers(begin_step(due.node()));
}

void StepRunner::fire_timers(SimulatedHost& host) {
  const core::Instant now = local_time(host);
  if (host.node->next_timer() <= now) ++timers_fired_;
  host.node->on_timers(now, batch_.effects);
}

void StepRunner::submit(Member member, std::uint32_t load, const core::Submission& submission) {
  SimulatedHost& host = hosts_[member];
  core::check(host.status.state == ProcessState::up, "only a running node takes submissions");
  newest_[load] = {newest_[load].number + 1, {}};
  if (!host.accepts_input()) return host.backlog.submissions.push_back({load, newest_[load].number, submission});
  begin_step(member);
  newest_[load].id = host.node->submit(local_time(host), core::Submission{submission}, batch_.effects);
  recorder_.on_accepted(newest_[load].id, load);
}

core::EventId StepRunner::accept(Member member, core::Submission&& submission) {
  SimulatedHost& host = begin_step(member);
  const core::EventId id = host.node->submit(local_time(host), std::move(submission), batch_.effects);
  recorder_.on_accepted(id, 0);
  return id;
}

// Meanwhile a later submission of the same load may have been accepted at another node; then that one is the newest.
void StepRunner::handle(SimulatedHost& host, const QueuedSubmission& submission) {
  const core::EventId id = host.node->submit(local_time(host), core::Submission{submission.event}, batch_.effects);
  recorder_.on_accepted(id, submission.load);
  if (Newest& newest = newest_[submission.load]; newest.number == submission.number) newest.id = id;
}

SimulatedHost& StepRunner::begin_step(Member member) {
  core::check(batch_.node == core::kNobody, "one step is in progress at a time");
  SimulatedHost& host = hosts_[member];
  core::check(host.accepts_input(), "only a running node takes steps");
  batch_.node = member;
  batch_.incarnation = host.incarnation;
  batch_.first = host.waiting.empty();
  batch_.waits = !batch_.first;
  batch_.write_through = batch_.first && host.disk.instant();
  return host;
}

StepRunner::Progress StepRunner::run_next() {
  if (batch_.node != core::kNobody) return run_effects();
  for (; !runnable_.empty(); runnable_.pop_front())
    if (begin_backlog_step(runnable_.front())) return run_effects();
  return Progress::none;
}

// Goes on with the oldest step that waits, or else begins one for the backlog. False: the host can do neither now.
bool StepRunner::begin_backlog_step(Member member) {
  SimulatedHost& host = hosts_[member];
  if (!host.accepts_input()) return false;
  if (resume_waiting_step(host)) return true;
  if (host.backlog.empty()) return false;
  handle_next(begin_step(member));
  return true;
}

bool StepRunner::resume_waiting_step(SimulatedHost& host) {
  if (host.waiting.empty() || host.waiting.front().needs > host.disk.safe()) return false;
  spare_.push_back(std::move(batch_));
  batch_ = std::move(host.waiting.front());
  host.waiting.pop_front();
  if (host.all_written > 0) --host.all_written;
  batch_.first = true;
  batch_.waits = false;
  return true;
}

// REQUIRES: the backlog is not empty.
void StepRunner::handle_next(SimulatedHost& host) {
  HostBacklog& backlog = host.backlog;
  if (!backlog.own_messages.empty()) {
    const core::Message own = std::move(backlog.own_messages.front());
    backlog.own_messages.pop_front();
    return host.node->on_message(local_time(host), own, batch_.effects);
  }
  if (std::exchange(backlog.start, false)) return host.node->start(local_time(host), batch_.effects);
  if (std::exchange(backlog.timers, false)) return fire_timers(host);
  if (std::exchange(backlog.leave, false)) return host.node->leave(local_time(host), batch_.effects);
  if (!backlog.removals.empty()) {
    const Member member = backlog.removals.back();
    backlog.removals.pop_back();
    return host.node->remove(local_time(host), member, batch_.effects);
  }
  if (!backlog.operations.empty()) {
    const std::uint32_t fault = backlog.operations.front();
    backlog.operations.erase(backlog.operations.begin());
    return host.node->operate(local_time(host), fault, batch_.effects);
  }
  if (backlog.handled < backlog.arrivals.size()) {
    const Due due = backlog.arrivals[backlog.handled++];
    if (backlog.handled == backlog.arrivals.size()) backlog.arrivals.clear(), backlog.handled = 0;
    return handle(host, due);
  }
  const QueuedSubmission submission = std::move(backlog.submissions.front());
  backlog.submissions.pop_front();
  handle(host, submission);
}

// Until the step is done, has to wait, or a fault was triggered.
BELLWETHER_FLATTEN StepRunner::Progress StepRunner::run_effects() {
  SimulatedHost& host = hosts_[batch_.node];
  // A fault that was triggered by an effect of this step may have stopped the node. Nothing below does.
  const bool is_dead = host.incarnation != batch_.incarnation || host.status.state == ProcessState::down;
  const bool is_paused = host.status.state == ProcessState::paused;
  if (!is_dead && batch_.write_through && batch_.effects.sends_back() && !std::exchange(batch_.own_handled, true))
    host.node->on_own_messages(local_time(host), batch_.effects);
  while (!recorder_.has_triggered()) {
    if (is_dead || batch_.done()) {
      if (!is_dead) batch_.effects.tell_notes(recorder_);
      end_step();
      return runnable_.empty() && !recorder_.has_triggered() ? Progress::none : Progress::some;
    }
    if (is_paused) {
      suspend_step(host);
      break;
    }
    const EffectExecutor::Next next = executor_.execute_next(batch_, host);
    if (next == EffectExecutor::Next::stop) return Progress::node_stops;
    if (next == EffectExecutor::Next::wait) {
      batch_.effects.tell_notes(recorder_);
      suspend_step(host);
      break;
    }
  }
  return Progress::some;
}

[[gnu::noinline]] void StepRunner::suspend_step(SimulatedHost& host) {
  const Member member = batch_.node;
  if (batch_.first) {
    host.waiting.push_front(std::move(batch_));
    host.all_written = 0;
  } else {
    host.waiting.push_back(std::move(batch_));
  }
  batch_ = spare_.empty() ? EffectBatch{} : std::move(spare_.back());
  if (!spare_.empty()) spare_.pop_back();
  while (host.all_written < host.waiting.size() &&
         EffectExecutor::write_ahead(host.waiting[host.all_written], host.disk))
    ++host.all_written;
  begin_sync(member);
  if (host.accepts_input()) schedule_wakeup(member);
  if (!host.backlog.own_messages.empty()) resume(member);
}

void StepRunner::begin_sync(Member member) {
  SimulatedHost& host = hosts_[member];
  if (host.awaited_sync != 0 || host.disk.unsynced() == 0) return;
  host.sync_due = timeline_.now() + host.disk.begin_sync();
  host.awaited_sync = timeline_.push({host.sync_due, Due::Kind::sync, member});
}

// The sync of a process that died meanwhile is not awaited any more.
[[gnu::noinline]] void StepRunner::on_synced(const Due& due) {
  SimulatedHost& host = hosts_[due.node()];
  if (host.awaited_sync != due.insertion_number() || !host.disk.sync()) return;
  host.awaited_sync = 0;
  begin_sync(due.node());
  resume(due.node());
  if (host.waiting.empty() && host.accepts_input()) schedule_wakeup(due.node());  // the writes were in the background
}

void StepRunner::end_step() {
  const Member member = batch_.node;
  const SimulatedHost& host = hosts_[member];
  const bool runs = host.incarnation == batch_.incarnation && host.status.state == ProcessState::up;
  executor_.release(batch_);
  if (!runs) return;
  schedule_wakeup(member);
  if (!host.backlog.own_messages.empty()) resume(member);
}

void StepRunner::schedule_wakeup(Member member) {
  SimulatedHost& host = hosts_[member];
  const core::Instant due = std::max(host.clock.when(host.node->next_timer()), timeline_.now());
  if (due >= host.next_wakeup) return;
  host.next_wakeup = due;
  timeline_.push({due, Due::Kind::wake, member});
}

}  // namespace sim
