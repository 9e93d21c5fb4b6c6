// Replays a recording: gives a new node the recorded inputs and compares its outputs with the recorded checksums. Uses
// no clock, socket or disk.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "net/record/recording_reader.hpp"

namespace net {

// The first difference between a replay and its recording.
struct Difference {
  std::uint64_t input = 0;   // number of the input, from 1
  core::Instant at;          // when the input came, by the machine's clock
  std::string input_text;    // description of the input
  std::uint64_t output = 0;  // number of the output, from 1
  std::string now;           // output of the replay; "": none
  std::string then;          // recorded output; "": none
};

// Observes a replay, in order.
class ReplayObserver {
 public:
  virtual ~ReplayObserver() = default;
  // Called before the outputs of the input. `accepted`: the id of an accepted submission.
  virtual void on_input(const RecordedInput& recorded, core::EventId accepted) = 0;
  // `at`: the time of the input that caused it.
  virtual void on_send(core::Instant at, core::Member to, const core::Message& message) = 0;
  virtual void on_record(const core::Record& record) = 0;  // its `at` is set in the same way
};

struct ReplayResult {
  std::uint64_t inputs = 0, outputs = 0;  // handled without a difference
  core::Instant begun, ended;             // times of the first and last input, by the machine's clock
  Ending ending{};                        // how the recording ends
  bool compared = true;                   // false: the inputs were only read
  std::optional<Difference> difference;   // the first one
};

// Stops at the first difference. `pause` is called now and then and may throw to cancel. Throws BadRecording. A
// recording of release b5195b8f is only read, as below.
ReplayResult replay(RecordingReader& recorded, ReplayObserver* observer = nullptr,
                    const std::function<void()>& pause = {});

// For a recording of an older protocol: runs no node. The observer gets the inputs, with submissions numbered in their
// order, and the record of a node that has left its group.
ReplayResult read_inputs(RecordingReader& recorded, ReplayObserver* observer, const std::function<void()>& pause);

}  // namespace net
