#include "net/record/replay.hpp"

#include <deque>
#include <utility>

#include "core/base/check.hpp"
#include "net/record/describe.hpp"
#include "net/record/recorded_devices.hpp"
#include "net/wire/message_codec.hpp"

namespace net {
namespace {

constexpr std::uint64_t kEntriesBetweenPauses = 1'024;

class Runner {
 public:
  Runner(const InitialState& initial_state, ReplayObserver* observer)
      : config_{initial_state.config},
        codec_{config_, initial_state.group},
        form_{initial_state.form},
        self_{initial_state.self},
        node_{config_, initial_state.self, initial_state.durable, initial_state.rng, initial_state.placement},
        number_{initial_state.first_number},
        observer_{observer} {}

  // Both overloads return false at a difference.
  bool on(RecordedInput recorded) {
    if (result_.inputs + inputs_.size() == 0) result_.begun = recorded.at;
    result_.ended = recorded.at;
    if (!stopped_) inputs_.push_back(std::move(recorded));
    return true;
  }

  // Inputs run lazily, when the next output is needed. An input that was recorded among the outputs of a batch (because
  // a receiver of a record submitted an event) has its own outputs in the next batch.
  bool on(const OutputChecksum& then) {
    if (!std::exchange(in_outputs_, true)) due_ = inputs_.size();
    if (!make_one()) return differ("", describe(then));
    const core::Effect& effect = effects_.list()[next_];
    if (checksum(effect) != then) return differ(describe(config_, effects_, effect), describe(then));
    notify(effect);
    ++next_;
    ++result_.outputs;
    return true;
  }

  bool on(EndOfBatch) {
    if (!std::exchange(in_outputs_, false)) due_ = inputs_.size();
    if (make_one()) return differ(describe(config_, effects_, effects_.list()[next_]), "");
    return true;
  }

  bool differ(std::string now, std::string then) {
    result_.difference = {result_.inputs,      input_.at,      describe(config_, input_.input),
                          result_.outputs + 1, std::move(now), std::move(then)};
    return false;
  }

  [[nodiscard]] ReplayResult take() { return std::move(result_); }

 private:
  // Runs inputs until there is an output, or no input is left that must have had its outputs by now.
  bool make_one() {
    while (next_ == effects_.list().size() && due_ > 0) run_next();
    return next_ < effects_.list().size();
  }

  void run_next() {
    input_ = std::move(inputs_.front());
    inputs_.pop_front();
    --due_;
    ++result_.inputs;
    effects_.clear();
    next_ = numbered_ = 0;
    written_of_ = UINT32_MAX;
    const core::EventId accepted = apply(node_, input_.now, Input{input_.input}, effects_);
    if (observer_ != nullptr && !is_own(input_.input)) observer_->on_input(input_, accepted);
  }

  // A message of the node to itself.
  [[nodiscard]] bool is_own(const Input& input) const {
    const auto* message = std::get_if<core::Message>(&input);
    return message != nullptr && message->from == self_;
  }

  // The checksum of an output, computed as RecordingWriter does for Engine.
  OutputChecksum checksum(const core::Effect& effect) {
    if (effect.kind == core::Effect::Kind::persist) return checksums_.persist(effects_.persists()[effect.index]);
    if (effect.kind == core::Effect::Kind::fact) return checksums_.record(effects_.facts()[effect.index]);
    if (effect.kind == core::Effect::Kind::command)
      return checksums_.lamp_command(as_lamp(effects_.commands()[effect.index]));
    core::Message& message = effects_.messages()[effect.index];
    if (effect.index >= numbered_) message.number = number_++, numbered_ = effect.index + 1;
    if (std::exchange(written_of_, effect.index) != effect.index) written_ = codec_.encode(message, form_);
    return checksums_.send(effect.to, message, written_);
  }

  void notify(const core::Effect& effect) {
    if (effect.kind == core::Effect::Kind::send && effect.to != self_ && observer_ != nullptr)
      observer_->on_send(input_.at, effect.to, effects_.messages()[effect.index]);
    if (effect.kind != core::Effect::Kind::fact) return;
    core::Record record = effects_.facts()[effect.index];
    record.at = input_.at;
    if (observer_ != nullptr) observer_->on_record(record);
    if (record.kind == core::Kind::crash) stop();
  }

  // The node has stopped itself: its further outputs are ignored, as Engine does.
  void stop() {
    stopped_ = true;
    inputs_.clear();
    due_ = 0;
    next_ = effects_.list().size() - 1;
  }

  core::Config config_;
  MessageCodec codec_;
  Form form_;
  core::Member self_;
  core::Node node_;
  std::uint64_t number_;  // of the next message
  ReplayObserver* observer_;
  std::deque<RecordedInput> inputs_;
  std::size_t due_ = 0;      // inputs of `inputs_` whose outputs are due
  bool in_outputs_ = false;  // the batch has had its first output
  RecordedInput input_;      // the input that caused `effects_`
  core::Effects effects_;
  std::size_t next_ = 0;                   // index in `effects_` of the next output to compare
  std::uint32_t numbered_ = 0;             // the messages of `effects_` before this index have their numbers
  std::uint32_t written_of_ = UINT32_MAX;  // index of the message in `written_`
  std::string written_;
  OutputChecksums checksums_;
  bool stopped_ = false;
  ReplayResult result_;
};

}  // namespace

ReplayResult replay(RecordingReader& recorded, ReplayObserver* observer, const std::function<void()>& pause) {
  if (recorded.version() == RecordingVersion::b5195b8f) return read_inputs(recorded, observer, pause);
  Runner runner(recorded.initial_state(), observer);
  bool equal = true;
  for (std::uint64_t entries = 0; equal; ++entries) {
    if (pause && entries % kEntriesBetweenPauses == 0) pause();
    std::optional<RecordingEntry> entry = recorded.next();
    if (!entry) break;
    try {
      equal = std::visit([&](auto& one) { return runner.on(std::move(one)); }, *entry);
    } catch (const core::CheckFailed& broken) {
      equal = runner.differ(std::string("a failed check of its own, ") + broken.what(), "");
    }
  }
  ReplayResult result = runner.take();
  result.ending = recorded.ending();
  return result;
}

ReplayResult read_inputs(RecordingReader& recorded, ReplayObserver* observer, const std::function<void()>& pause) {
  const InitialState& initial = recorded.initial_state();
  auto id = core::EventId::of(initial.self, initial.durable.last_number,
                              core::crash_count(initial.durable.crashes, initial.self));
  ReplayResult result;
  result.compared = false;
  while (const std::optional<RecordingEntry> entry = recorded.next()) {
    if (const auto* input = std::get_if<RecordedInput>(&*entry)) {
      if (pause && result.inputs % kEntriesBetweenPauses == 0) pause();
      if (result.inputs++ == 0) result.begun = input->at;
      result.ended = input->at;
      const bool submits = std::holds_alternative<core::Submission>(input->input);
      if (submits) ++id.number;
      if (observer != nullptr) observer->on_input(*input, submits ? id : core::EventId{});
    } else if (const auto* output = std::get_if<OutputChecksum>(&*entry)) {
      ++result.outputs;
      const bool left = output->kind == core::Effect::Kind::fact && core::Kind{output->detail} == core::Kind::crash;
      if (left && observer != nullptr)
        observer->on_record({.at = result.ended, .kind = core::Kind::crash, .left = true});
    }
  }
  result.ending = recorded.ending();
  return result;
}

}  // namespace net
