// Threads that a node starts. They are not simulated, and their calls cannot be abandoned; but their mistakes count.
#pragma once

#include <mutex>
#include <optional>
#include <string>

namespace tools {

// Of all threads of one start.
class ThreadComplaint {
 public:
  // The first counts. `what`: a clause that follows a node's name.
  void add(std::string what);
  std::optional<std::string> take();

 private:
  std::mutex mutex_;
  std::optional<std::string> first_;
};

// Null unless a node has started this thread, or one of its threads has.
ThreadComplaint* complaint_of_this_thread();

// The replacement for pthread_create(), which takes note of that.
const void* thread_starter();

}  // namespace tools
