#include "net/runtime/engine.hpp"

#include <boost/asio/post.hpp>
#include <chrono>
#include <span>
#include <utility>

#include "core/trace/stored_entries.hpp"

namespace net {

using boost::system::error_code;
using std::chrono::steady_clock;

Engine::Engine(asio::io_context& io, const Options& options, core::PersistentState durable,
               const Dependencies& dependencies)
    : io_{io},
      codec_{options.config, options.group},
      form_{options.form},
      in_order_{options.in_order},
      snapshots_wait_{options.snapshots_wait},
      dependencies_{dependencies},
      node_{options.config, options.self, std::move(durable), options.rng, options.placement},
      self_{options.self},
      timer_{io},
      sync_timer_{io},
      number_{options.first_number} {
  if (dependencies.store != nullptr) disk_.emplace(io, *dependencies.store);
}

core::EventId Engine::step(Input input, std::string_view written) {
  if (stopped_) return {};
  started_ = true;
  if (std::holds_alternative<core::Submission>(input) && ++submissions_ == 2) step(BeginGathering{});
  const core::Instant now = dependencies_.clock.now();
  if (dependencies_.observer != nullptr) dependencies_.observer->on_input(now, input, written);
  const core::EventId accepted = apply(node_, now, std::move(input), next_.effects);
  schedule();
  return accepted;
}

void Engine::stop() {
  stopped_ = true;
  timer_.cancel();
  sync_timer_.cancel();
  dependencies_.transport.close();
}

// Executes the effects once all inputs that are ready now have been handled.
void Engine::schedule() {
  if (std::exchange(scheduled_, true)) return;
  asio::post(io_, lifetime_.guard([this] {
    if (!stopped_) execute();
  }));
}

void Engine::execute() {
  if (std::exchange(submissions_, 0) >= 2) step(EndGathering{});
  scheduled_ = false;
  if (dependencies_.notes != nullptr) next_.effects.tell_notes(*dependencies_.notes);
  send_early();
  if (!writing_) begin_batch();
  if (!stopped_) set_timer();
}

// Hands over what need not wait for the disk. Each message gets its number here, at its first send.
void Engine::send_early() {
  bool any = false;
  for (; next_.early < next_.effects.list().size(); ++next_.early) {
    const core::Effect effect = next_.effects.list()[next_.early];  // a record's receiver may submit an event
    const bool sends = effect.kind == core::Effect::Kind::send;
    if (sends && effect.index >= next_.numbered) {
      next_.effects.messages()[effect.index].number = number_++;
      next_.numbered = effect.index + 1;
    }
    if (waits(effect)) continue;
    any = true;
    if (sends)
      dependencies_.transport.send(effect.to, next_.effects.messages()[effect.index], written(next_, effect.index));
    else
      dependencies_.records.on(next_.effects.facts()[effect.index]);
  }
  if (any) dependencies_.transport.flush();
}

void Engine::begin_batch() {
  executing_.effects.clear();
  executing_.written.clear();
  executing_.early = executing_.numbered = 0;
  executing_.handed = executing_.stored = 0;
  std::swap(executing_, next_);
  if (dependencies_.observer != nullptr) dependencies_.observer->begin_outputs();
  write_part();
}

// A part is the rest of the batch, up to a snapshot that waits.
void Engine::write_part() {
  const std::span persists{executing_.effects.persists()};
  const std::size_t first = executing_.stored;
  std::size_t end = executing_.handed;
  for (; end < executing_.effects.list().size(); ++end) {
    if (executing_.effects.list()[end].kind != core::Effect::Kind::persist) continue;
    const bool is_snapshot = std::holds_alternative<core::SnapshotTaken>(persists[executing_.stored]);
    if (is_snapshot && snapshots_wait_ && end > executing_.handed) break;
    ++executing_.stored;
  }
  if (!disk_ || executing_.stored == first) return finish_part(end);
  writing_ = true;
  disk_->write(persists.subspan(first, executing_.stored - first), lifetime_.guard([this, end] {
    writing_ = false;
    if (!stopped_) finish_part(end);
  }));
}

void Engine::finish_part(std::size_t end) {
  if (dependencies_.observer != nullptr && executing_.handed == 0) show_outputs(*dependencies_.observer);
  if (disk_) note_delivered(end);
  hand_over_until(end);
  if (!stopped_ && end < executing_.effects.list().size()) return write_part();
  send_commands();
  dependencies_.transport.flush();
  if (stopped_) return stop();
  for (core::Message& message : std::exchange(own_messages_, {})) step(std::move(message));
  if (!next_.effects.list().empty()) schedule();
}

// Before they are handed over, so that the recording of a process that is killed meanwhile has the batch.
void Engine::show_outputs(EngineObserver& observer) {
  using Kind = core::Effect::Kind;
  core::Effects& effects = executing_.effects;
  for (const core::Effect& effect : effects.list()) {
    if (effect.kind == Kind::send)
      observer.on_send(effect.to, effects.messages()[effect.index], written(executing_, effect.index));
    if (effect.kind == Kind::command) observer.on_command(effects.commands()[effect.index]);
    if (effect.kind == Kind::persist) observer.on_persist(effects.persists()[effect.index]);
    if (effect.kind != Kind::fact) continue;
    observer.on_record(effects.facts()[effect.index]);
    if (effects.facts()[effect.index].kind == core::Kind::crash) break;
  }
  observer.flush();
}

// A sync for each delivery would double the time of an event.
void Engine::note_delivered(std::size_t end) {
  constexpr std::chrono::milliseconds kSyncDelay{250};
  for (std::size_t i = end; i > executing_.handed; --i) {
    const core::Effect& effect = executing_.effects.list()[i - 1];
    if (effect.kind != core::Effect::Kind::fact) continue;
    const core::Record& record = executing_.effects.facts()[effect.index];
    if (record.kind != core::Kind::deliver) continue;
    dependencies_.store->note_delivered({record.epoch, record.seq});
    if (std::exchange(syncs_soon_, true)) return;
    sync_timer_.expires_after(kSyncDelay);
    return sync_timer_.async_wait(lifetime_.guard([this](error_code error) {
      syncs_soon_ = false;
      if (!error) disk_->sync_delivered();
    }));
  }
}

// Hands over records and messages in their order. Messages are only queued: they leave with the transport's flush().
void Engine::hand_over_until(std::size_t end) {
  for (; executing_.handed < end && !stopped_; ++executing_.handed) {
    const core::Effect& effect = executing_.effects.list()[executing_.handed];
    if (effect.kind == core::Effect::Kind::send) send(effect);
    if (effect.kind == core::Effect::Kind::fact) hand_over(effect);
    if (effect.kind == core::Effect::Kind::command) ++commands_;
    if (effect.kind == core::Effect::Kind::persist && dependencies_.notes != nullptr) note_stored(effect);
  }
}

void Engine::note_stored(const core::Effect& write) {
  if (const auto* log = std::get_if<core::LogWritten>(&executing_.effects.persists()[write.index]))
    core::tell_stored(self_, log->entries, *dependencies_.notes);
}

void Engine::hand_over(const core::Effect& fact) {
  const core::Record& record = executing_.effects.facts()[fact.index];
  if (waits(fact)) dependencies_.records.on(record);
  if (record.kind == core::Kind::crash) stopped_ = true;
}

void Engine::send_commands() {
  const std::size_t count = std::exchange(commands_, 0);
  if (dependencies_.devices == nullptr) return;
  for (std::size_t i = 0; i < count; ++i) dependencies_.devices->send(executing_.effects.commands()[i]);
}

void Engine::send(const core::Effect& effect) {
  core::Message& message = executing_.effects.messages()[effect.index];
  if (effect.to == self_)
    own_messages_.push_back(std::move(message));
  else if (waits(effect))
    dependencies_.transport.send(effect.to, message, written(executing_, effect.index));
}

const std::string& Engine::written(Batch& batch, std::uint32_t message) {
  batch.written.resize(batch.effects.messages().size());
  std::string& written = batch.written[message];
  if (written.empty()) written = codec_.encode(batch.effects.messages()[message], form_);
  return written;
}

// Nearly every input moves the next timer to a later time. The wake-up then stays as it is, which saves a system call.
void Engine::set_timer() {
  const core::Instant due = dependencies_.clock.to_machine_time(node_.next_timer());
  if (due >= wakeup_) return;
  wakeup_ = due;
  timer_.expires_at(steady_clock::time_point(std::chrono::nanoseconds(due.ns)));
  timer_.async_wait(lifetime_.guard([this](error_code error) {
    if (error || stopped_) return;
    wakeup_ = core::Instant::never();
    if (node_.next_timer() > dependencies_.clock.now()) return set_timer();
    step(TimerFired{});
  }));
}

}  // namespace net
