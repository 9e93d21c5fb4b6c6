#include "tools/live/replay/recorded_run.hpp"

#include <utility>

namespace tools {
namespace {

bool is_of_city(std::string_view type) {
  return type.starts_with("lights.") || type.starts_with("dispatch.");
}

class RunCollector final : public net::ReplayObserver {
 public:
  explicit RunCollector(RecordedRun& run) : run_{run} {}

  void on_input(const net::RecordedInput& recorded, core::EventId accepted) override {
    if (const auto* message = std::get_if<core::Message>(&recorded.input))
      run_.received.push_back({recorded.at, message->from, message->sent, message->number});
    if (const auto* broken = std::get_if<net::LinkDown>(&recorded.input))
      run_.broken.push_back({recorded.at, broken->peer});
    if (const auto* event = std::get_if<core::Submission>(&recorded.input))
      run_.submitted.push_back(
          {recorded.at, accepted, event->depends_on, event->payload.size(), is_of_city(event->type)});
    if (std::holds_alternative<net::Leave>(recorded.input)) run_.leaves.push_back(recorded.at);
  }
  void on_send(core::Instant at, core::Member to, const core::Message& message) override {
    run_.sent.push_back({at, to, message.type(), message.sent, message.number});
  }
  void on_record(const core::Record& record) override {
    if (record.kind == core::Kind::deliver) run_.delivered.push_back(record.id);
    if (record.kind == core::Kind::role && record.role == core::Role::leader)
      run_.led.push_back({record.at, record.epoch});
    run_.left = run_.left || record.left;
  }

 private:
  RecordedRun& run_;
};

bool is_stored(const core::PersistentState& durable) {
  return durable.promised != 0 || durable.last_number != 0 || durable.log.size() != 0 || durable.recovering;
}

RecordedRun collect_run(net::RecordingReader& recorded, decltype(net::replay) play,
                        const std::function<void()>& pause) {
  RecordedRun run;
  run.file = recorded.path();
  run.initial_state = recorded.initial_state();
  run.fresh = !is_stored(run.initial_state.durable);
  run.forgot = run.initial_state.durable.recovering;
  run.initial_state.durable = {};
  RunCollector collector(run);
  run.replayed = play(recorded, &collector, pause);
  return run;
}

}  // namespace

// Most runs of an older version meet no rule that has changed since, and can be compared all the same.
RecordedRun replay_recording(net::RecordingReader& recorded, const std::function<void()>& pause) {
  RecordedRun run = collect_run(recorded, net::replay, pause);
  if (!run.replayed.difference || recorded.version() == net::RecordingVersion::current) return run;
  recorded = net::RecordingReader(run.file);
  return collect_run(recorded, net::read_inputs, pause);
}

}  // namespace tools
