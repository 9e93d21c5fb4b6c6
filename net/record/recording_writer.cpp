#include "net/record/recording_writer.hpp"

#include <fcntl.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "core/message/binary.hpp"
#include "net/record/format.hpp"
#include "net/record/hash64.hpp"
#include "net/store/private_path.hpp"

namespace net {
namespace {

// Writes the content of an input.
struct Contents {
  core::Writer& out;

  void operator()(const core::Message& message) const { core::put_binary(out, message); }
  void operator()(const LinkDown& broken) const { out.put(broken.peer); }
  void operator()(const core::Submission& event) const {
    out.put(event.depends_on);
    out.put(event.type);
    out.put(event.payload);
    out.put(event.client);
    out.put(event.client_number);
    out.put(event.since);
  }
  void operator()(const DeviceReport& report) const { out.put(as_lamp(report)); }
  void operator()(const Remove& request) const { out.put(request.member); }
  void operator()(const auto&) const {}
};

}  // namespace

void put_fixed(char* place, std::uint64_t value, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i) place[i] = static_cast<char>(value >> (8 * i));
}

std::uint64_t get_fixed(const char* place, std::size_t count) {
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < count; ++i)
    value |= static_cast<std::uint64_t>(static_cast<unsigned char>(place[i])) << (8 * i);
  return value;
}

RecordingWriter::RecordingWriter(const std::filesystem::path& folder, const InitialState& initial_state,
                                 const Clock& clock, std::uint64_t limit, std::size_t block)
    : clock_{clock}, left_{limit} {
  open(folder, initial_state.config.members[initial_state.self].name, block);
  write(kRecordingMagic);
  begin_block(block_);
  block_ += encode(initial_state);
  write_block();
  block_.clear();
  if (!is_open()) throw std::runtime_error(path_.string() + ": cannot be written");
}

void RecordingWriter::open(const std::filesystem::path& folder, const std::string& name, std::size_t block) {
  const auto fail = [this](const char* why) {
    throw std::runtime_error(path_.string() + ": the recording cannot be started: " + why);
  };
  std::error_code ignored;
  if (std::filesystem::create_directories(folder, ignored)) make_private(folder);
  int file = -1;
  for (int number = 1; file < 0; ++number) {
    path_ = folder / (name + "." + std::to_string(number) + ".rec");
    file = ::open(path_.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (file < 0 && errno != EEXIST) fail(std::strerror(errno));
  }
  try {
    file_.emplace(file, path_.string(), block);
  } catch (const std::system_error& error) {
    std::filesystem::remove(path_, ignored);
    fail(error.what());
  }
}

void RecordingWriter::on_input(core::Instant now, const Input& input, std::string_view written) {
  if (!is_open()) return;
  if (inputs_.empty()) begin_batch(now);
  core::Writer out(std::move(inputs_));
  out.put(input.index());
  out.put((now - last_).ns);
  last_ = now;
  if (written.empty()) std::visit(Contents{out}, input);
  inputs_ = out.take();
  inputs_ += written;
}

void RecordingWriter::begin_outputs() {
  if (is_open() && inputs_.empty()) begin_batch(last_);
  std::swap(inputs_, block_);
  inputs_.clear();
}

void RecordingWriter::add_output(OutputChecksum checksum) {
  if (!is_open()) return;
  char bytes[kOutputSize] = {static_cast<char>(kOutput | static_cast<unsigned>(checksum.kind) << 5 | checksum.detail)};
  put_fixed(bytes + 1, checksum.hash, kOutputSize - 1);
  block_.append(bytes, sizeof bytes);
}

void RecordingWriter::begin_block(std::string& block) {
  block.assign(kBlockHead, '\0');
}

void RecordingWriter::begin_batch(core::Instant now) {
  begin_block(inputs_);
  core::Writer out(std::move(inputs_));
  out.put(zigzag((clock_.to_machine_time(now) - now).ns));
  inputs_ = out.take();
}

// When the limit is reached, a last block says so.
void RecordingWriter::flush() {
  if (!is_open()) return;
  if (block_.size() <= left_) {
    left_ -= block_.size();
    return write_block();
  }
  begin_block(block_);
  block_ += static_cast<char>(0);
  block_ += static_cast<char>(kUnrecorded);
  write_block();
  if (is_open()) std::fprintf(stderr, "bellwether: %s is full; recording stops\n", path_.c_str());
  file_.reset();
}

void RecordingWriter::write_block() {
  const std::string_view contents = std::string_view(block_).substr(kBlockHead);
  put_fixed(block_.data(), contents.size(), 4);
  put_fixed(block_.data() + 4, hash64(contents), 8);
  write(block_);
}

void RecordingWriter::write(std::string_view bytes) {
  try {
    if (is_open()) file_->append(bytes);
  } catch (const std::system_error& error) {
    std::fprintf(stderr, "bellwether: %s: %s; recording stops\n", path_.c_str(), error.what());
    file_.reset();
  }
}

}  // namespace net
