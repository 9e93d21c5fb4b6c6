// A real inotify instance that the host reads for a program. So it can leave out what it has caused itself, and number
// the cookies of renames, which the real kernel counts for the whole machine.
#pragma once

#include <sys/inotify.h>

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>

#include "sim/kernel/state/file.hpp"

namespace tools::program {

class InotifyQueue {
 public:
  InotifyQueue();

  [[nodiscard]] const Descriptor& file() const { return file_; }
  [[nodiscard]] std::size_t size() const { return bytes_; }
  [[nodiscard]] bool take_news() { return std::exchange(has_news_, false); }  // an event was added

  int watch(const std::string& path, std::uint32_t mask);  // as inotify_add_watch()
  // The file has lost its last name. The real kernel does not see its end while the host keeps a link or has it open.
  void on_removed(FileKey file);
  [[nodiscard]] bool watches_removed() const { return any_removed_; }
  void end_watches_of_removed(const std::function<bool(FileKey)>& is_in_use);

  void collect(std::uint32_t hidden = 0);  // without these kinds of event
  std::string take(std::size_t room);      // whole events

 private:
  struct Watch {
    FileKey file;
    std::uint32_t mask = 0;
    bool removed = false;
  };

  std::string read_real();
  void add(std::string event);
  void end_watch(int number);

  Descriptor file_;
  std::map<int, Watch> watches_;
  bool any_removed_ = false, has_news_ = false;
  std::deque<std::string> events_;
  std::size_t bytes_ = 0;
  std::uint32_t real_cookie_ = 0, cookie_ = 0;
};

// All instances of a node.
class Watchers {
 public:
  static constexpr std::uint32_t kReads = IN_OPEN | IN_ACCESS | IN_CLOSE_NOWRITE;

  // While it lives, they do not see what the host does to files.
  class Hidden {
   public:
    explicit Hidden(Watchers& watchers, std::uint32_t events = IN_ALL_EVENTS & ~IN_DELETE_SELF);
    ~Hidden();
    Hidden(const Hidden&) = delete;
    Hidden& operator=(const Hidden&) = delete;

   private:
    Watchers& watchers_;
    std::uint32_t before_;
  };

  void add(const std::shared_ptr<InotifyQueue>& queue) { queues_.emplace_back(queue); }
  std::vector<std::shared_ptr<InotifyQueue>> all();
  void collect(std::uint32_t hidden = 0);

 private:
  std::vector<std::weak_ptr<InotifyQueue>> queues_;
  std::uint32_t hidden_ = 0;
};

}  // namespace tools::program
