#include "sim/kernel/files/plain_files.hpp"

#include <sys/ioctl.h>

#include <algorithm>
#include <cerrno>

#include "sim/kernel/files/descriptors.hpp"
#include "sim/kernel/files/paths.hpp"

namespace tools::program {
namespace {

constexpr std::size_t kMaxRandomBytes = 1 << 20;
constexpr std::size_t kMaxWrittenBytes = 1 << 30;  // of one part
constexpr std::size_t kMaxTakenBytes = 32 << 20;   // of one call

// Those that end at `from` or later.
void check_lines(LineTrigger& trigger, std::string_view text, std::size_t from) {
  for (std::size_t end = text.find('\n', from); end != std::string_view::npos; end = text.find('\n', end + 1)) {
    const std::string_view head = text.substr(0, end);
    if (trigger.awaits(head.substr(head.rfind('\n') + 1))) trigger.holds = true;
  }
}

}  // namespace

std::optional<std::string> written_text(const Call& call) {
  std::string text;
  for (const MemoryPart& part : memory_of(call)) {
    const std::size_t before = text.size();
    if (part.size > kMaxWrittenBytes) return std::nullopt;
    text.resize(std::min(before + part.size, kMaxTakenBytes));
    if (!read_memory(call.thread.id, part.at, text.data() + before, text.size() - before)) return std::nullopt;
  }
  return text;
}

Outcome RegularFile::write(const Call& call) {
  if (call.program().streams.is_log(file_of(call).about)) call.program().streams.bound_log();
  return change_file(call);
}

Outcome OutputFile::write(const Call& call) {
  const std::optional<std::string> text = written_text(call);
  if (!text) return Answer{-EFAULT};
  const std::size_t before = program_.streams.unfinished_line().size();
  program_.streams.print(*text);
  if (call.machine.line_trigger != nullptr)
    check_lines(*call.machine.line_trigger, program_.streams.unfinished_line(), before);
  program_.has_run = true;
  call.program().idle.reset();
  return Answer{static_cast<long>(text->size())};
}

Outcome RandomFile::read(const Call& call) {
  std::size_t count = 0;
  for (const MemoryPart& part : memory_of(call)) {
    std::string bytes(std::min(part.size, kMaxRandomBytes - count), '\0');
    for (char& one : bytes) one = static_cast<char>(call.program().random.next());
    write_memory(call.thread.id, part.at, bytes.data(), bytes.size());
    count += bytes.size();
  }
  return Answer{static_cast<long>(count)};
}

// Requests to the file system, as to clone a file, would pass by a simulated disk.
Outcome RegularFile::control(const Call& call) {
  if (call.layers().disk == nullptr || _IOC_TYPE(call.argument(1)) == _IOC_TYPE(FIONREAD)) return MakeCall{};
  return Answer{-ENOTTY};
}

}  // namespace tools::program
