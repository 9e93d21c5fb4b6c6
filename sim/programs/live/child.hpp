// A copy of this process that runs given code, perhaps in other namespaces.
#pragma once

#include <functional>

#include "sim/kernel/tracee/descriptor.hpp"

namespace tools::live {

using program::Descriptor;

class Child {
 public:
  using Step = std::function<void()>;

  // `enter` runs in a process between the two, since only children get into a namespace of process ids. Returns when
  // `prepare` has run, and throws BadInput if one of these two has thrown. `run` has only the descriptors 0, 1 and 2.
  Child(const Step& enter, const Step& prepare, const Step& run);
  ~Child();  // kills it
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;

  [[nodiscard]] pid_t id() const { return id_; }
  [[nodiscard]] int pidfd() const { return pidfd_.get(); }

 private:
  pid_t id_ = 0;
  Descriptor pidfd_;
};

// A pair of sockets. A child that reads `far` learns of the end of this process, however that comes.
struct Channel {
  Channel();
  void become_stdin() const;  // in the child, which then ignores the terminal's signals

  Descriptor near, far;
};

}  // namespace tools::live
