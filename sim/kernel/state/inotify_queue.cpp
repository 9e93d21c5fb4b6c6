#include "sim/kernel/state/inotify_queue.hpp"

#include <array>

#include "sim/kernel/tracee/tracee.hpp"

namespace tools::program {

InotifyQueue::InotifyQueue() : file_{inotify_init1(IN_NONBLOCK | IN_CLOEXEC)} {}

std::string InotifyQueue::read_real() {
  std::string all;
  std::array<char, 4096> buffer;
  for (ssize_t size = 0; (size = read(file_.get(), buffer.data(), buffer.size())) > 0;)
    all.append(buffer.data(), static_cast<std::size_t>(size));
  return all;
}

int InotifyQueue::watch(const std::string& path, std::uint32_t mask) {
  collect();
  const int number =
      inotify_add_watch(file_.get(), path.c_str(), mask & ~IN_ONESHOT);  // a hidden event must not end it
  struct stat about {};
  if (number < 0 ||
      fstatat(AT_FDCWD, path.c_str(), &about, (mask & IN_DONT_FOLLOW) != 0 ? AT_SYMLINK_NOFOLLOW : 0) != 0)
    return number;
  Watch& known = watches_[number];
  known.file = key_of(about);
  known.mask = (mask & IN_MASK_ADD) != 0 ? known.mask | mask : mask;
  return number;
}

void InotifyQueue::on_removed(FileKey file) {
  for (auto& [number, one] : watches_) one.removed = one.removed || one.file == file;
  any_removed_ = true;
}

void InotifyQueue::end_watches_of_removed(const std::function<bool(FileKey)>& is_in_use) {
  if (!std::exchange(any_removed_, false)) return;
  collect();
  std::vector<std::pair<int, std::uint32_t>> ended;
  for (const auto& [number, one] : watches_) {
    if (!one.removed) continue;
    if (is_in_use(one.file))
      any_removed_ = true;
    else
      ended.emplace_back(number, one.mask);
  }
  for (const auto& [number, mask] : ended) {
    if ((mask & IN_DELETE_SELF) != 0) add(bytes_of(std::array{number, IN_DELETE_SELF, 0, 0}));
    end_watch(number);
  }
}

void InotifyQueue::end_watch(int number) {
  inotify_rm_watch(file_.get(), number);
  watches_.erase(number);
  add(bytes_of(std::array{number, IN_IGNORED, 0, 0}));  // it merges with the kernel's own
}

void InotifyQueue::collect(std::uint32_t hidden) {
  const std::string all = read_real();
  for (std::string_view rest = all; !rest.empty();) {
    const auto [number, mask, cookie, size] = value_in<std::array<std::uint32_t, 4>>(rest);
    const std::string_view name = rest.substr(sizeof(inotify_event), size);
    rest.remove_prefix(sizeof(inotify_event) + size);
    const auto known = watches_.find(static_cast<int>(number));
    if ((mask & hidden) != 0 || (known == watches_.end() && mask != IN_Q_OVERFLOW)) continue;
    if (cookie != 0 && std::exchange(real_cookie_, cookie) != cookie) ++cookie_;
    add(bytes_of(std::array{number, mask, cookie != 0 ? cookie_ : 0, size}).append(name));
    if (known != watches_.end() && (mask == IN_IGNORED || (known->second.mask & IN_ONESHOT) != 0))
      end_watch(known->first);
  }
}

void InotifyQueue::add(std::string event) {
  constexpr std::size_t kMostEvents = 16'384;  // Linux's default
  if (events_.size() >= kMostEvents) event = bytes_of(std::array{-1, IN_Q_OVERFLOW, 0, 0});
  if (!events_.empty() && events_.back() == event) return;
  has_news_ = true;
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

Watchers::Hidden::Hidden(Watchers& watchers, std::uint32_t events) : watchers_{watchers}, before_{watchers.hidden_} {
  watchers_.collect(before_);
  watchers_.hidden_ |= events;
}

Watchers::Hidden::~Hidden() {
  watchers_.collect(watchers_.hidden_);
  watchers_.hidden_ = before_;
}

std::vector<std::shared_ptr<InotifyQueue>> Watchers::all() {
  std::erase_if(queues_, [](const auto& one) { return one.expired(); });
  return {queues_.begin(), queues_.end()};
}

void Watchers::collect(std::uint32_t hidden) {
  for (const auto& one : all()) one->collect(hidden);
}

}  // namespace tools::program
