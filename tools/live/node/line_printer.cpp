#include "tools/live/node/line_printer.hpp"

#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <csignal>
#include <cstring>
#include <mutex>
#include <thread>
#include <utility>

namespace tools {

struct LinePrinter::Queue {
  // A descriptor of its own: the thread may outlive the printer, and the number be given to another file.
  const int file;
  std::mutex mutex;
  std::condition_variable changed{};
  std::string waiting{};
  std::uint64_t parts = 0;  // written so far
  int error = 0;
  bool writes = false;    // the thread does
  bool closed = false;    // nothing more will wait
  bool finished = false;  // the thread does nothing more

  ~Queue() { close(file); }
  void run();
  [[nodiscard]] std::size_t write_now(std::string_view text) const;
  int write(std::string_view text);
};

// A reader that has gone is an error of write(), not a signal: that would come at any time after the printer's end.
void LinePrinter::Queue::run() {
  sigset_t broken_pipe;
  sigemptyset(&broken_pipe), sigaddset(&broken_pipe, SIGPIPE);
  pthread_sigmask(SIG_BLOCK, &broken_pipe, nullptr);
  std::unique_lock lock(mutex);
  while (error == 0) {
    changed.wait(lock, [&] { return closed || !waiting.empty(); });
    if (waiting.empty()) break;
    const std::string text = std::exchange(waiting, "");
    writes = true;
    lock.unlock();
    const int failure = write(text);
    lock.lock();
    writes = false;
    error = failure;
  }
  finished = true;
  changed.notify_all();
}

// Returns how many bytes the file took without waiting for a reader.
std::size_t LinePrinter::Queue::write_now(std::string_view text) const {
  struct stat status {};
  if (!waiting.empty() || writes || fstat(file, &status) != 0) return 0;
  pollfd ready{file, POLLOUT, 0};
  const bool pipe_takes_all =
      S_ISFIFO(status.st_mode) && text.size() <= PIPE_BUF && poll(&ready, 1, 0) == 1 && ready.revents == POLLOUT;
  if (!S_ISREG(status.st_mode) && !pipe_takes_all) return 0;
  return static_cast<std::size_t>(std::max<ssize_t>(::write(file, text.data(), text.size()), 0));
}

// In small parts, so that one can see whether somebody reads.
int LinePrinter::Queue::write(std::string_view text) {
  constexpr std::size_t part = 1 << 16;
  while (!text.empty()) {
    const ssize_t done = ::write(file, text.data(), std::min(part, text.size()));
    pollfd ready{file, POLLOUT, 0};
    if (done < 0 && errno == EAGAIN) poll(&ready, 1, -1);  // another program has set it to non-blocking
    if (done < 0 && errno != EAGAIN && errno != EINTR) return errno;
    if (done > 0) text.remove_prefix(static_cast<std::size_t>(done));
    const std::lock_guard lock(mutex);
    ++parts;
    if (closed) changed.notify_all();
  }
  return 0;
}

LinePrinter::LinePrinter(int file)
    : queue_{new Queue{.file = fcntl(file, F_DUPFD_CLOEXEC, STDERR_FILENO + 1), .mutex = {}}} {
  std::thread([queue = queue_] { queue->run(); }).detach();
}

LinePrinter::~LinePrinter() {
  std::unique_lock lock(queue_->mutex);
  queue_->closed = true;
  queue_->changed.notify_all();
  for (bool reads = true; reads && !queue_->finished;)
    reads = queue_->changed.wait_for(lock, std::chrono::seconds(1),
                                     [&, parts = queue_->parts] { return queue_->finished || queue_->parts != parts; });
}

std::string LinePrinter::print(std::string_view line) {
  const std::lock_guard lock(queue_->mutex);
  if (queue_->error != 0) {
    if (std::exchange(failure_told_, true)) return "";
    return std::string("cannot be written: ") + std::strerror(queue_->error) + "; nothing more is printed there";
  }
  std::string& waiting = queue_->waiting;
  const bool full = !waiting.empty() && waiting.size() + line.size() > kMaxWaiting;
  if (full || (dropped_ > 0 && !waiting.empty()))
    return dropped_++ == 0 ? "is not read: lines are dropped until it is" : "";
  const std::string text = std::string(line) + '\n';
  waiting += text.substr(queue_->write_now(text));
  if (!waiting.empty()) queue_->changed.notify_all();
  const std::uint64_t dropped = std::exchange(dropped_, 0);
  return dropped == 0 ? "" : "is read again; lines that were dropped: " + std::to_string(dropped);
}

}  // namespace tools
