// Records all inputs of a node and checksums of all its outputs, so that it can be replayed:
//
//   RecordingWriter recording(folder, initial_state, clock, RecordingWriter::kLimit);
//   Engine engine(io, options, std::move(durable), {transport, records, clock, store, &recording});
//
// The inputs and outputs of a batch survive a crash of the process before any output leaves the node.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "net/port/clock.hpp"
#include "net/record/initial_state.hpp"
#include "net/record/output_checksums.hpp"
#include "net/record/recorded_devices.hpp"
#include "net/record/recording_file.hpp"
#include "net/runtime/engine_observer.hpp"

namespace net {

class RecordingWriter final : public EngineObserver {
 public:
  static constexpr std::uint64_t kLimit = std::uint64_t{1} << 30;  // bytes

  // Creates folder/NAME.N.rec, where NAME is the node's name and N the first free number from 1. Writes at most `limit`
  // bytes after the initial state. Throws std::runtime_error if the file cannot be created; later errors only end the
  // recording, with a message on stderr. REQUIRES: clock is the engine's, and outlives the recording.
  RecordingWriter(const std::filesystem::path& folder, const InitialState& initial_state, const Clock& clock,
                  std::uint64_t limit = kLimit, std::size_t block = RecordingFile::kBlock);
  RecordingWriter(const RecordingWriter&) = delete;
  RecordingWriter& operator=(const RecordingWriter&) = delete;

  void on_input(core::Instant now, const Input& input, std::string_view written = {}) override;
  void begin_outputs() override;
  void on_persist(const core::WriteAheadRecord& record) override { add_output(checksums_.persist(record)); }
  void on_send(core::Member to, const core::Message& message, std::string_view written) override {
    add_output(checksums_.send(to, message, written));
  }
  void on_record(const core::Record& record) override { add_output(checksums_.record(record)); }
  void on_command(const core::DeviceCommand& command) override {
    add_output(checksums_.lamp_command(as_lamp(command)));
  }
  void flush() override;

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  [[nodiscard]] bool is_open() const { return file_.has_value(); }

 private:
  void open(const std::filesystem::path& folder, const std::string& name, std::size_t block);
  static void begin_block(std::string& block);
  void begin_batch(core::Instant now);
  void add_output(OutputChecksum checksum);
  void write_block();
  void write(std::string_view bytes);

  std::filesystem::path path_;
  const Clock& clock_;
  std::uint64_t left_;                 // bytes that may still be written
  std::optional<RecordingFile> file_;  // none: the recording has ended
  std::string inputs_;                 // since the last begin_outputs(); empty, or begins with room for a header
  std::string block_;                  // of the batch whose outputs are observed now, in the same form
  core::Instant last_{};               // time of the last input
  OutputChecksums checksums_;
};

}  // namespace net
