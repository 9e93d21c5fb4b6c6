#include "sim/process/kernel/inotify_queue.hpp"

#include <sys/inotify.h>

#include <array>

#include "sim/process/tracee/tracee.hpp"

namespace tools::program {

InotifyQueue::InotifyQueue() : file_{inotify_init1(IN_NONBLOCK | IN_CLOEXEC)} {}

std::string InotifyQueue::read_real() {
  std::string all;
  std::array<char, 4096> buffer;
  for (ssize_t size = 0; (size = read(file_.get(), buffer.data(), buffer.size())) > 0;)
    all.append(buffer.data(), static_cast<std::size_t>(size));
  return all;
}

void InotifyQueue::skip() {
  read_real();
}

void InotifyQueue::collect() {
  const std::string all = read_real();
  for (std::string_view rest = all; !rest.empty();) {
    auto [watch, mask, cookie, size] = value_in<std::array<std::uint32_t, 4>>(rest);
    if (cookie != 0 && std::exchange(real_cookie_, cookie) != cookie) ++cookie_;
    add(bytes_of(std::array{watch, mask, cookie != 0 ? cookie_ : 0, size})
            .append(rest.substr(sizeof(inotify_event), size)));
    rest.remove_prefix(sizeof(inotify_event) + size);
  }
}

void InotifyQueue::add(std::string event) {
  constexpr std::size_t kMostEvents = 16'384;  // Linux's default
  if (events_.size() >= kMostEvents) event = bytes_of(std::array{-1, IN_Q_OVERFLOW, 0, 0});
  if (!events_.empty() && events_.back() == event) return;
  bytes_ += event.size();
  events_.push_back(std::move(event));
}

std::string InotifyQueue::take(std::size_t room) {
  std::string taken;
  for (; !events_.empty() && taken.size() + events_.front().size() <= room; events_.pop_front())
    taken += events_.front();
  bytes_ -= taken.size();
  return taken;
}

}  // namespace tools::program
