// A real inotify instance that the host reads for a program. So it can leave out what it has caused itself, and number
// the cookies of renames, which the real kernel counts for the whole machine.
#pragma once

#include <cstdint>
#include <deque>
#include <string>

#include "sim/process/tracee/descriptor.hpp"

namespace tools::program {

class InotifyQueue {
 public:
  InotifyQueue();

  [[nodiscard]] const Descriptor& file() const { return file_; }
  [[nodiscard]] std::size_t size() const { return bytes_; }

  void collect();
  void skip();                         // what has happened since collect()
  std::string take(std::size_t room);  // whole events

 private:
  std::string read_real();
  void add(std::string event);

  Descriptor file_;
  std::deque<std::string> events_;
  std::size_t bytes_ = 0;
  std::uint32_t real_cookie_ = 0, cookie_ = 0;
};

}  // namespace tools::program
