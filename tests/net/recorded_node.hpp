// A group of one, without sockets and disk, recorded as an engine does it. A test can change what is recorded.
#pragma once

#include <filesystem>
#include <functional>
#include <utility>
#include <vector>

#include "net/record/recording_writer.hpp"
#include "net/runtime/input.hpp"
#include "net/wire/message_codec.hpp"

namespace tests {

class RecordedNode {
 public:
  // False: this output is not recorded.
  using Filter = std::function<bool(const core::Effects& out, const core::Effect& effect)>;

  RecordedNode(const std::filesystem::path& folder, net::InitialState state)
      : state_{std::move(state)},
        recording_{folder, state_, clock_},
        codec_{state_.config, state_.group},
        node_{state_.config, state_.self, {}, state_.rng} {}
  RecordedNode(const RecordedNode&) = delete;
  RecordedNode& operator=(const RecordedNode&) = delete;

  // The node gets `input`, and the recording has `recorded` in its place. Then it gets its messages to itself.
  void turn(core::Instant now, const net::Input& input, const net::Input& recorded, const Filter& keep) {
    recording_.on_input(now, recorded);
    ++inputs;
    core::Effects out;
    net::apply(node_, now, net::Input{input}, out);
    recording_.begin_outputs();
    std::vector<core::Message> own;
    for (const core::Effect& effect : out.list()) {
      ++outputs;
      const bool kept = keep(out, effect);
      if (kept && effect.kind == core::Effect::Kind::persist) recording_.on_persist(out.persists()[effect.index]);
      if (kept && effect.kind == core::Effect::Kind::fact) recording_.on_record(out.facts()[effect.index]);
      if (effect.kind != core::Effect::Kind::send) continue;
      core::Message& message = out.messages()[effect.index];
      message.number = next_number_++;
      if (kept) recording_.on_send(effect.to, message, codec_.encode(message, state_.form));
      own.push_back(std::move(message));
    }
    recording_.flush();
    for (const core::Message& message : own) turn(now, message, message, keep);
  }

  [[nodiscard]] const core::Node& node() const { return node_; }
  [[nodiscard]] net::RecordingWriter& recording() { return recording_; }

  std::uint64_t inputs = 0, outputs = 0;  // so far

 private:
  net::InitialState state_;
  net::Clock clock_;
  net::RecordingWriter recording_;
  net::MessageCodec codec_;
  core::Node node_;
  std::uint64_t next_number_ = 0;
};

}  // namespace tests
