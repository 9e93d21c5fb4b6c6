#include "sim/kernel/state/streams.hpp"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <algorithm>

#include <array>
#include <climits>
#include <utility>

namespace tools::program {
namespace {

constexpr int kPipeSize = 1 << 20;   // bytes; a longer line comes in pieces
constexpr off_t kLogPart = 1 << 20;  // bytes that are kept of the begin, and of the end

std::pair<Descriptor, Descriptor> make_pipe() {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) throw ProgramError("there are too many open files to start a program");
  return {Descriptor(ends[0]), Descriptor(ends[1])};
}

void set_nonblocking(const Descriptor& file) {
  fcntl(file.get(), F_SETFL, O_NONBLOCK);
}

}  // namespace

void LineSplitter::add(std::string_view text) {
  rest_ += text;
  unfinished_ += text.size();
  for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n', end + 1)) {
    unfinished_ = text.size() - end - 1;
    ++lines_;
  }
}

std::vector<std::string> LineSplitter::take() {
  std::vector<std::string> lines;
  std::size_t begin = 0;
  for (std::size_t end = 0; (end = rest_.find('\n', begin)) != std::string::npos; begin = end + 1)
    lines.push_back(rest_.substr(begin, end - begin));
  rest_.erase(0, begin);
  lines_ = 0;
  return lines;
}

std::vector<std::string> LineSplitter::take_rest() {
  std::vector<std::string> lines = take();
  if (!rest_.empty()) lines.push_back(std::exchange(rest_, {}));
  unfinished_ = 0;
  return lines;
}

Streams::Streams() : log_(memfd_create("stderr", MFD_CLOEXEC)) {
  std::tie(input_, input_writer_) = make_pipe();
  std::tie(output_reader_, output_) = make_pipe();
  if (!log_ || fcntl(log_.get(), F_SETFL, O_APPEND) != 0 || fstat(output_.get(), &output_status_) != 0 ||
      fstat(input_.get(), &input_status_) != 0 || fstat(log_.get(), &log_status_) != 0)
    throw ProgramError("there is no memory for the program's log");
  set_nonblocking(input_writer_);
  set_nonblocking(output_reader_);
}

void Streams::close() {
  for (Descriptor* file : {&input_, &input_writer_, &output_reader_, &output_, &log_}) *file = Descriptor();
}

void Streams::write_line(std::string line) {
  line += '\n';
  if (line.size() > PIPE_BUF)
    fcntl(input_writer_.get(), F_SETPIPE_SZ, kPipeSize);  // a user's pipes have a limit together
  lines_.push_back(std::move(line));
}

bool Streams::feed() {
  int unread = 0;
  if (lines_.empty() || ioctl(input_.get(), FIONREAD, &unread) != 0 || unread > 0) return false;
  std::string& line = lines_.front();
  const ssize_t written = write(input_writer_.get(), line.data(), line.size());
  if (written > 0) line.erase(0, static_cast<std::size_t>(written));
  if (line.empty()) lines_.pop_front();
  read_anything_ = true;
  return written > 0;
}

std::vector<std::string> Streams::take_printed(bool all) {
  // Some ways to write are not seen by the host, such as stderr that is redirected to stdout.
  std::array<char, 4096> buffer{};
  for (ssize_t size = 0; (size = read(output_reader_.get(), buffer.data(), buffer.size())) > 0;)
    print({buffer.data(), static_cast<std::size_t>(size)});
  if (has_flood()) return {};
  return all && !has_endless_line() ? printed_.take_rest() : printed_.take();
}

void Streams::bound_log() {
  struct stat file {};
  if (fstat(log_.get(), &file) == 0 && file.st_size > 2 * kLogPart) log_cut_ = ftruncate(log_.get(), kLogPart) == 0;
}

bool Streams::is_busy_logging() {
  constexpr off_t kMuch = 64 << 20, kEndless = 1 << 30;
  struct stat file {};
  if (fstat(log_.get(), &file) != 0) return false;
  const off_t added = file.st_size - std::exchange(log_size_seen_, file.st_size);
  if (added <= kMuch) return false;
  fallocate(log_.get(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, kLogPart, file.st_size - 2 * kLogPart);
  return file.st_size < kEndless;
}

void Streams::read_log(core::Instant now, bool all) {
  const auto add = [this](off_t from, off_t to) {
    std::string text(static_cast<std::size_t>(to - from), '\0');
    const ssize_t size = pread(log_.get(), text.data(), text.size(), from);
    if (size > 0) logged_.add({text.data(), static_cast<std::size_t>(size)});
  };
  struct stat file {};
  if (fstat(log_.get(), &file) == 0 && file.st_size > 0) {
    const bool cut = std::exchange(log_cut_, false) || file.st_size > 2 * kLogPart;
    add(0, cut ? kLogPart : file.st_size);
    if (cut) {
      logged_.add("\n[of more than 2 MB at once, the middle is left out]\n");
      add(std::clamp(file.st_size - kLogPart, std::min(kLogPart, file.st_size), file.st_size), file.st_size);
    }
    if (ftruncate(log_.get(), 0) != 0) return;
    log_size_seen_ = 0;
  }
  for (std::string& line : all || logged_.too_long() ? logged_.take_rest() : logged_.take())
    log_lines_.push_back({now, std::move(line)});
}

}  // namespace tools::program
