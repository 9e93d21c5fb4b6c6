#include "net/record/recording_reader.hpp"

#include <array>
#include <utility>

#include "core/base/codec.hpp"
#include "core/message/binary.hpp"
#include "net/record/format.hpp"
#include "net/record/hash64.hpp"
#include "net/record/old_message.hpp"
#include "net/record/recorded_devices.hpp"

namespace net {
namespace {

template <std::size_t... Index>
Input empty_input(std::size_t kind, std::index_sequence<Index...>) {
  Input input;
  (void)((kind == Index && (input.emplace<Index>(), true)) || ...);
  return input;
}

// Reads the content of an input. False: it is invalid.
struct Filler {
  core::Reader& in;
  std::size_t members;
  RecordingVersion version;
  bool old = version == RecordingVersion::b5195b8f;

  bool operator()(core::Message& message) const {
    std::optional<core::Message> read = old ? get_old_message(in, members) : core::get_binary(in, members);
    if (read) message = std::move(*read);
    return read.has_value();
  }
  bool operator()(LinkDown& broken) const {
    in.get(broken.peer);
    return broken.peer < members;
  }
  bool operator()(core::Submission& event) const {
    in.get(event.depends_on);
    in.get(event.type);
    in.get(event.payload);
    if (old) return true;
    in.get(event.client);
    in.get(event.client_number);
    if (version > RecordingVersion::d8e60bbd) in.get(event.since);
    return true;
  }
  bool operator()(DeviceReport& input) const {
    core::LampReport report;
    in.get(report);
    input.bytes = core::bytes_of(report);
    return report.colour <= core::Colour::green && report.clock.ns >= 0 &&
           report.clock.ns <= core::Duration::forever().ns;
  }
  bool operator()(Remove& request) const {
    in.get(request.member);
    return request.member < members;
  }
  bool operator()(auto&) const { return true; }
};

// With its newline, unless it is longer than that of a recording.
std::string read_first_line(RecordingFileReader& file) {
  std::string line;
  for (char next = 0; next != '\n' && line.size() < kRecordingMagic.size() && file.read(&next, 1) == 1;) line += next;
  return line;
}

// Throws BadRecording.
RecordingVersion version_in(const std::string& first_line, const std::string& path) {
  using enum RecordingVersion;
  const std::string kind{kRecordingMagic.substr(0, kRecordingMagic.find(' ') + 1)};
  for (const RecordingVersion version :
       {b5195b8f, c8f2b2e2, r54085717, r5d8b98a2, d8e60bbd, r4b6fe981, r09a3878d, current})
    if (first_line == kind + std::to_string(static_cast<int>(version)) + '\n') return version;
  throw BadRecording(path + (first_line.starts_with(kind) ? ": is a recording of another version of bellwether"
                                                          : ": is not a recording of bellwether"));
}

}  // namespace

RecordingReader::RecordingReader(std::string path) : path_{std::move(path)}, file_{path_} {
  if (!file_.ok()) throw BadRecording(path_ + ": cannot be read");
  const std::string begin = read_first_line(file_);
  if (begin.empty()) throw EmptyRecording(path_ + ": is not a recording of bellwether");
  version_ = version_in(begin, path_);
  position_ = begin.size();
  std::optional<InitialState> initial_state;
  if (read_block()) initial_state = decode_initial_state(block_, version_);
  const std::string problem = path_ + ": its beginning is damaged or missing";
  if (position_ == begin.size() && ending_ != Ending::damaged) throw EmptyRecording(problem);
  if (!initial_state) throw BadRecording(problem);
  initial_state_ = std::move(*initial_state);
}

// False: there is no further complete block.
bool RecordingReader::read_block() {
  std::array<char, kBlockHead> head{};
  const std::size_t there = file_.read(head.data(), head.size());
  ending_ = file_.damaged() ? Ending::damaged : there == 0 ? Ending::whole : Ending::torn;
  const std::uint64_t bytes = get_fixed(head.data(), 4);
  if (there < kBlockHead || bytes > size() - position_ - kBlockHead) return false;
  block_.resize(bytes);
  ending_ = Ending::damaged;
  if (file_.read(block_.data(), bytes) < bytes || hash64(block_) != get_fixed(head.data() + 4, 8)) return false;
  ending_ = Ending::whole;
  position_ += kBlockHead + bytes;
  return true;
}

std::optional<RecordingEntry> RecordingReader::next() {
  while (true) {
    if (!left_.empty()) return next_in_batch();
    if (std::exchange(in_batch_, false)) return EndOfBatch{};
    if (ending_ != Ending::whole || !read_block() || !begin_batch()) return std::nullopt;
  }
}

// False: the recording ends at its size limit.
bool RecordingReader::begin_batch() {
  core::Reader in(block_);
  std::uint64_t ahead = 0;
  in.get(ahead);
  if (!in.ok()) wrong("an empty batch");
  if (ahead > zigzag(core::Duration::forever().ns)) wrong("an impossible time");
  ahead_ = {unzigzag(ahead)};
  left_ = in.left();
  in_batch_ = true;
  if (left_.size() != 1 || static_cast<std::uint8_t>(left_.front()) != kUnrecorded) return true;
  left_ = {};
  in_batch_ = false;
  ending_ = Ending::full;
  return false;
}

std::optional<RecordingEntry> RecordingReader::next_in_batch() {
  if ((static_cast<std::uint8_t>(left_.front()) & kOutput) != 0) return read_output();
  return read_input();
}

OutputChecksum RecordingReader::read_output() {
  if (left_.size() < kOutputSize) wrong("an incomplete output");
  const auto tag = static_cast<std::uint8_t>(left_.front());
  const OutputChecksum checksum{static_cast<core::Effect::Kind>(tag >> 5 & 3), static_cast<std::uint8_t>(tag & 31),
                                static_cast<std::uint16_t>(get_fixed(left_.data() + 1, kOutputSize - 1))};
  left_.remove_prefix(kOutputSize);
  return checksum;
}

RecordedInput RecordingReader::read_input() {
  core::Reader in(left_);
  std::uint64_t kind = 0, passed = 0;
  in.get(kind);
  in.get(passed);
  if (kind >= std::variant_size_v<Input>) wrong("an input of an unknown kind");
  if (passed > static_cast<std::uint64_t>(core::Duration::forever().ns - last_.ns)) wrong("an impossible time");
  RecordedInput recorded;
  recorded.now = last_ = last_ + core::Duration{static_cast<std::int64_t>(passed)};
  recorded.at = recorded.now + ahead_;
  recorded.input = empty_input(kind, std::make_index_sequence<std::variant_size_v<Input>>{});
  if (!std::visit(Filler{in, initial_state_.config.size(), version_}, recorded.input) || !in.ok())
    wrong("an invalid input");
  left_ = in.left();
  return recorded;
}

void RecordingReader::wrong(const std::string& what) const {
  throw BadRecording(path_ + ": in the batch that ends at byte " + std::to_string(position_) + " is " + what);
}

}  // namespace net
