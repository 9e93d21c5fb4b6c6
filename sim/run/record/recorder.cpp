#include "sim/run/record/recorder.hpp"

#include <utility>
#include "sim/judge/ending/recovery.hpp"
#include "sim/judge/facts/run_facts.hpp"
#include "sim/run/record/packet_size.hpp"
#include "sim/scenario/node_traits.hpp"
#include "sim/scenario/rules.hpp"

namespace sim {
namespace {

std::string_view type_for_when(const core::Record& record) {
  if (record.event != nullptr) return record.event->type;
  return record.kind == core::Kind::call ? record.more->detail : type_of_message(record);
}

}  // namespace

Recorder::Recorder(const Scenario& scenario, const Timeline& timeline, std::span<core::RecordSink* const> sinks,
                   WithDigest digest)
    : scenario_{scenario},
      timeline_{timeline},
      judge_{scenario},
      digest_{digest},
      are_slow_{node_traits(scenario).are_processes || !scenario.steps.empty()},
      sent_{.bytes = std::vector<std::uint64_t>(scenario.group.size())},
      items_{scenario},
      types_{scenario, judge_.facts().faults} {
  for (core::RecordSink* sink : sinks) add_sink(*sink);
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const auto* when = std::get_if<When>(&scenario.faults[i].trigger);
    if (when == nullptr) continue;
    watches_.push_back({*when, static_cast<std::uint32_t>(i)});
    watched_[static_cast<std::size_t>(when->kind)] = true;
  }
  choose_read_messages();
}

void Recorder::choose_read_messages() {
  is_read_.fill(!message_sinks_.empty());
  is_read_[static_cast<std::size_t>(core::MessageType::program)] = true;  // the digest has their contents
  for (const MessageFate& item : scenario_.messages)
    if (item.type) is_read_[static_cast<std::size_t>(*item.type)] = true;
  for (const Fault& fault : scenario_.faults)
    if (const LinkPatch* const patch = patch_of(fault.action))
      for (std::size_t type = 0; type < core::kMessageTypes; ++type)
        if (std::ranges::count(patch->types, core::kMessageNames[type]) > 0) is_read_[type] = true;
  for (const Watch& watch : watches_) {
    const When& when = watch.record;
    if (watch.is_over() || !core::is_about_message(when.kind)) continue;
    for (std::size_t type = 0; type < core::kMessageTypes; ++type)
      if (when.type.empty() || when.type == core::kMessageNames[type]) is_read_[type] = true;
  }
}

void Recorder::add_sink(core::RecordSink& sink) {
  sinks_.push_back(&sink);
  if (!sink.needs_messages()) return other_sinks_.push_back(&sink);
  message_sinks_.push_back(&sink);
  choose_read_messages();
}

void Recorder::begin_command(std::uint64_t seed, const std::string& directory) {
  if (scenario_.expect.command.empty() || !scenario_.command_launcher) return;
  command_ = scenario_.command_launcher->begin(scenario_, seed, directory);
  add_sink(*command_);
}

void Recorder::tell_time() {
  for (core::RecordSink* sink : other_sinks_) sink->on_time(timeline_.now());
}

void Recorder::on(core::Record& record) {
  record.at = timeline_.now();
  if (record.kind == core::Kind::violation && sent_before_overtime_ && record.more->fact == kRegularEnd)
    return judge_.recovery().on_regular_end(record);
  if (!names_.empty()) record.names = &names_;
  write(record);
  judge_.on(record, violations_);
  judge_reads_messages_ = judge_.needs_messages();
  if (!violations_.empty()) write_violations();
  if (record.kind == core::Kind::send) on_send(record);
  if (record.kind == core::Kind::fault && count(core::Kind::fault) == 1) sent_.before_faults = sent_.by_type;
}

void Recorder::on_send(const core::Record& record) {
  if (record.node >= sent_.bytes.size()) return;
  sent_.add(record);
  const bool of_program = record.type == core::MessageType::program;
  if (of_program) sent_.add_of_program(type_of_message(record));
  types_.on_send(record);
  if (!items_.empty())
    strike({record.node, record.peer}, record.type, of_program ? type_of_message(record) : "",
           of_program ? nullptr : record.more);
}

void Recorder::strike(core::Link link, std::optional<core::MessageType> type, std::string_view called,
                      const core::Details* contents) {
  const auto carried = contents == nullptr ? std::span<const std::string>{} : contents->carried;
  for (const std::uint32_t item : items_.on_sent(link, type, called, carried))
    on({.kind = core::Kind::fate, .node = link.from, .peer = link.to, .number = item, .more = contents});
}

// A node that has lost an event before it was on its disk gives the same id to another one.
void Recorder::name_event(core::EventId id, std::uint32_t load) {
  const bool is_single = load >= scenario_.workload.size() && load < traffic_load(scenario_);
  if (is_single && id.number != 0)
    names_[id] = scenario_.events[load - scenario_.workload.size()].name;
  else
    names_.erase(id);
}

void Recorder::write(const core::Record& record) {
  if (digest_ == WithDigest::yes && !is_note(record.kind)) absorb(hasher_, record);
  const auto kind = static_cast<std::size_t>(record.kind);
  ++counts_[kind];
  const bool of_message = core::is_about_message(record.kind);
  for (core::RecordSink* sink : of_message ? message_sinks_ : sinks_) sink->on(record);
  if (of_message && (are_slow_ || counts_[kind] % kTellTimeEvery == 0)) tell_time();
  if (watched_[kind]) trigger(record);
}

// These records are not judged again, but a `when` fault may wait for them.
void Recorder::write_violations() {
  for (const Violation& violation : std::exchange(violations_, {})) {
    const core::Details details{.text = violation.invariant,
                                .detail = violation.detail,
                                .nodes = {},
                                .closed = {},
                                .fact = violation.condition};
    core::Record record;
    record.at = timeline_.now();
    record.kind = core::Kind::violation;
    record.more = &details;
    write(record);
  }
}

bool Recorder::fits(const When& when, const core::Record& record) const {
  return when.kind == record.kind && (when.node == core::kNobody || when.node == record.node) &&
         (when.type.empty() || when.type == type_for_when(record)) &&
         record.at.ns >= when.after.value_or(Duration{}).ns && (when.bytes == 0 || when.bytes == packet_size(record)) &&
         (when.file.empty() || file_matches_(when.file, record.more->file)) &&
         (when.log.empty() || line_matcher_->matches(when.log, record.node, record.more->text));
}

void Recorder::trigger(const core::Record& record) {
  for (Watch& watch : watches_) {
    if (watch.is_over() || !fits(watch.record, record)) continue;
    ++watch.seen;
    if (!watch.is_over()) continue;
    triggered_.push_back({watch.fault, record.node});
    if (core::is_about_message(record.kind)) choose_read_messages();
  }
}

std::uint64_t Recorder::left_until_trigger(const core::Record& record) const {
  std::uint64_t least = 0;
  for (const Watch& watch : watches_) {
    if (watch.is_over() || !fits(watch.record, record)) continue;
    const std::uint64_t left = watch.record.nth - watch.seen;
    if (least == 0 || left < least) least = left;
  }
  return least;
}

std::uint64_t Recorder::count_for(std::uint32_t fault) const {
  for (const Watch& watch : watches_)
    if (watch.fault == fault) return watch.seen;
  return 0;
}

TriggeredFault Recorder::take_triggered() {
  const TriggeredFault first = triggered_.front();
  triggered_.erase(triggered_.begin());
  return first;
}

Outcome Recorder::end(std::uint64_t events, const std::vector<std::string>& fault_problems,
                      const std::vector<core::EventId>& planned) {
  run_command();
  count_unread();
  judge_.end(timeline_.now(), violations_);
  write_violations();
  Outcome outcome;
  outcome.judgement = judge_.judgement(fault_problems, planned);
  if (command_held_.value_or(false)) outcome.judgement.rules.push_back({kCommandRule, 1});
  if (!command_ && !scenario_.expect.command.empty())
    outcome.judgement.notes.push_back(untested("expect.command, which cannot be started here; use `bellwether run`"));
  items_.add_note(outcome.judgement.notes);
  outcome.sent = sent_before_overtime_.value_or(sent_);
  if (count(core::Kind::fault) == 0) outcome.sent.before_faults = outcome.sent.by_type;
  outcome.digest = hasher_.digest();
  outcome.counts = counts_;
  outcome.events = events;
  outcome.end = timeline_.now();
  return outcome;
}

void Recorder::run_command() {
  if (!command_ || command_held_) return;
  const std::optional<core::Details> complaint = command_->judge();
  command_held_ = !complaint;
  if (complaint) on({.kind = core::Kind::violation, .node = 0, .more = &*complaint});
}

void Recorder::count_unread() {
  for (const core::Kind kind : {core::Kind::send, core::Kind::recv, core::Kind::store})
    judge_.add_count(kind, std::exchange(unread_[static_cast<std::size_t>(kind)], 0));
}

void Recorder::begin_overtime(Duration steady) {
  count_unread();
  sent_before_overtime_ = sent_;
  judge_.begin_overtime(timeline_.now(), steady);
}

}  // namespace sim
