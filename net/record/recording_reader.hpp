// Reads a recording block by block: memory use does not depend on its length.
#pragma once

#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <variant>

#include "net/record/initial_state.hpp"
#include "net/record/output_checksums.hpp"
#include "net/record/recording_file_reader.hpp"
#include "net/runtime/input.hpp"

namespace net {

// The file is not a recording, or is unusable. what() tells where and why.
struct BadRecording : std::runtime_error {
  using std::runtime_error::runtime_error;
};
// It ends before its first input, as when a node is killed during its start.
struct EmptyRecording : BadRecording {
  using BadRecording::BadRecording;
};

// An input of the node.
struct RecordedInput {
  core::Instant now;  // by the node's clock
  core::Instant at;   // by the machine's clock
  Input input;
};
struct EndOfBatch {};  // all inputs before the first output of this batch have had their outputs
using RecordingEntry = std::variant<RecordedInput, OutputChecksum, EndOfBatch>;

// How a recording ends.
enum class Ending : std::uint8_t {
  whole,    // after a complete batch
  torn,     // within a batch: the process was killed, or the disk was full
  damaged,  // with bytes whose checksum is wrong
  full      // at its size limit, while the node went on
};

class RecordingReader {
 public:
  // Reads the initial state. Throws BadRecording, as next() does.
  explicit RecordingReader(std::string path);

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] RecordingVersion version() const { return version_; }
  [[nodiscard]] const InitialState& initial_state() const { return initial_state_; }

  // Nothing: the recording has ended; ending() tells how.
  std::optional<RecordingEntry> next();
  [[nodiscard]] Ending ending() const { return ending_; }
  // Bytes read so far, and in all.
  [[nodiscard]] std::uint64_t position() const { return position_; }
  [[nodiscard]] std::uint64_t size() const { return file_.size(); }

 private:
  bool read_block();
  bool begin_batch();
  std::optional<RecordingEntry> next_in_batch();
  OutputChecksum read_output();
  RecordedInput read_input();
  [[noreturn]] void wrong(const std::string& what) const;

  std::string path_;
  RecordingFileReader file_;
  std::uint64_t position_ = 0;
  RecordingVersion version_{};
  InitialState initial_state_;
  std::string block_;
  std::string_view left_;  // unread part of the block
  core::Duration ahead_;   // of the machine's clock over the node's
  core::Instant last_;     // time of the last input
  bool in_batch_ = false;
  Ending ending_ = Ending::whole;
};

}  // namespace net
