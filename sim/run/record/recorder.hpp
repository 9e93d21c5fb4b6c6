// Every record of a run passes through the recorder. It sets the time, adds the record to the digest, counts it, gives
// it to the sinks and the judge, and notices if a `when` fault waits for it.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/base/digest.hpp"
#include "core/trace/stored_entries.hpp"
#include "sim/judge/judge.hpp"
#include "sim/run/record/outcome.hpp"
#include "sim/run/record/record_digest.hpp"
#include "sim/run/record/struck_items.hpp"
#include "sim/run/record/struck_types.hpp"
#include "sim/run/record/timeline.hpp"
#include "sim/run/record/trace_command.hpp"

namespace sim {

// A `when` fault whose record was written.
struct TriggeredFault {
  std::uint32_t fault = 0;  // index in the scenario
  Member it = core::kNobody;
};

class LineMatcher {
 public:
  virtual ~LineMatcher() = default;
  // REQUIRES: some fault has this pattern.
  virtual bool matches(const std::string& pattern, Member node, const std::string& line) = 0;
};

class Recorder final : public core::RecordSink {
 public:
  // REQUIRES: all three outlive the recorder.
  Recorder(const Scenario& scenario, const Timeline& timeline, std::span<core::RecordSink* const> sinks,
           WithDigest digest = WithDigest::yes);

  // One more, from now on. REQUIRES: it lives as long as records come.
  void add_sink(core::RecordSink& sink);

  // Before the first record. end() then runs the scenario's `expect.command`, if it has one.
  void begin_command(std::uint64_t seed, const std::string& directory = "");

  // For When::file. Whoever records calls sets it first.
  using FileMatcher = bool(std::string pattern, const std::string& file);
  void match_files_by(FileMatcher* matcher) { file_matches_ = matcher; }

  // For When::log. Whoever records lines sets it first.
  void match_lines_by(LineMatcher& matcher) { line_matcher_ = &matcher; }

  // Sets the record's time. If it reveals violations, their `violation` records follow at once.
  void on(core::Record& record);
  void on(const core::Record& record) override {
    core::Record own = record;
    on(own);
  }

  // A node has given a submission this id; its `submit` record follows. `load`: see Machines::submit().
  void on_accepted(core::EventId id, std::uint32_t load) {
    if (!scenario_.events.empty()) name_event(id, load);
  }
  // The notice of a broken connection is on its way. It has no record, but an item of `messages` may strike it.
  void on_link_down(core::Link link) { strike(link, std::nullopt, {}, nullptr); }
  [[nodiscard]] bool has_single_events() const { return !scenario_.events.empty(); }
  [[nodiscard]] const core::EventNames& names() const { return names_; }

  // Most records are a `send` or `recv` that nobody reads. If this is one, it is only counted and added to the digest;
  // otherwise nothing is done, and the result is false. Inlined, so that such a record is never built in memory.
  [[gnu::always_inline]] bool take_unread(core::Record record) {
    if (judge_reads_messages_ || is_read_[static_cast<std::size_t>(record.type)]) return false;
    record.at = timeline_.now();
    if (digest_ == WithDigest::yes) absorb_head(hasher_, record);
    const auto kind = static_cast<std::size_t>(record.kind);
    if (record.kind == core::Kind::send) sent_.add(record);
    ++unread_[kind];
    ++counts_[kind];
    if (counts_[kind] % kTellTimeEvery == 0) tell_time();
    return true;
  }
  // These entries are safe on the node's disk. If nobody reads their records, they are only counted.
  void on_stored(Member node, std::span<const core::Entry> entries) {
    constexpr auto kStore = static_cast<std::size_t>(core::Kind::store);
    if (!message_sinks_.empty() || watched_[kStore]) return core::tell_stored(node, entries, *this);
    unread_[kStore] += entries.size();
    counts_[kStore] += entries.size();
  }
  void tell_time();  // see RecordSink::on_time

  [[nodiscard]] std::uint64_t count(core::Kind kind) const { return counts_[static_cast<std::size_t>(kind)]; }
  // How many records were like the one that this `when` fault waits for, up to its `nth`; 0 for other faults.
  [[nodiscard]] std::uint64_t count_for(std::uint32_t fault) const;
  // See StruckTypes.
  [[nodiscard]] std::string why_type_missed(std::size_t fault) const { return types_.why_it_missed(fault, sent_); }
  [[nodiscard]] bool watches(core::Kind kind) const { return watched_[static_cast<std::size_t>(kind)]; }
  // So many records like this one trigger a fault; 0: none waits for them.
  [[nodiscard]] std::uint64_t left_until_trigger(const core::Record& record) const;

  // Triggered faults that were not taken yet, in the order of their records.
  [[nodiscard]] bool has_triggered() const { return !triggered_.empty(); }
  TriggeredFault take_triggered();

  [[nodiscard]] const RunFacts& facts() const { return judge_.facts(); }
  [[nodiscard]] bool at_rest() const { return judge_.at_rest(); }
  [[nodiscard]] core::Seq delivered() const { return judge_.delivered(); }

  // Ends the run. `events`: see Outcome; `fault_problems`, `planned`: see Judge::judgement.
  Outcome end(std::uint64_t events, const std::vector<std::string>& fault_problems,
              const std::vector<core::EventId>& planned = {});
  // For programs and servers: see Judge. Outcome::sent ends here.
  void begin_overtime(Duration steady);
  [[nodiscard]] Judge& judge() { return judge_; }
  // Runs the scenario's `expect.command`, if it has one; else end() does.
  void run_command();

 private:
  static constexpr std::uint64_t kTellTimeEvery = 1024;  // records of one kind

  struct Watch {
    When record;
    std::uint32_t fault = 0;
    std::uint64_t seen = 0;  // records that fit

    [[nodiscard]] bool is_over() const { return seen >= record.nth; }
  };
  void count_unread();
  void choose_read_messages();
  void write(const core::Record& record);
  void write_violations();
  void on_send(const core::Record& record);
  void strike(core::Link link, std::optional<core::MessageType> type, std::string_view called,
              const core::Details* contents);
  void name_event(core::EventId id, std::uint32_t load);
  [[nodiscard]] bool fits(const When& when, const core::Record& record) const;
  void trigger(const core::Record& record);

  const Scenario& scenario_;
  const Timeline& timeline_;
  std::unique_ptr<TraceCommand> command_;
  std::vector<core::RecordSink*> sinks_;
  std::vector<core::RecordSink*> message_sinks_;  // those that need records about messages
  std::vector<core::RecordSink*> other_sinks_;
  Judge judge_;
  bool judge_reads_messages_ = judge_.needs_messages();
  std::array<bool, core::kMessageTypes> is_read_{};   // by a sink, a `when`, a `link` or an item of `messages`
  std::array<std::uint64_t, core::kKinds> unread_{};  // records that the judge has not counted
  WithDigest digest_;
  bool are_slow_;  // the messages, so the time is told at each
  core::Hasher hasher_;
  std::array<std::uint64_t, core::kKinds> counts_{};
  std::array<bool, core::kKinds> watched_{};  // kinds for which a `when` fault waits
  std::vector<Watch> watches_;
  FileMatcher* file_matches_ = nullptr;
  LineMatcher* line_matcher_ = nullptr;
  std::vector<TriggeredFault> triggered_;
  std::vector<Violation> violations_;  // revealed by the present record
  SentTotals sent_;
  std::optional<SentTotals> sent_before_overtime_;
  std::optional<bool> command_held_;  // no value: it has not run
  StruckItems items_;
  StruckTypes types_;
  core::EventNames names_;
};

}  // namespace sim
