// The system calls of a machine as text, for `run --calls`.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

class CallLog {
 public:
  explicit CallLog(std::function<void(const std::string&)> print) : print_{std::move(print)} {}

  // REQUIRES: the thread is stopped at the begin and the end of each call, and this is called whenever it goes on.
  void on_resume(const Call& call);
  void on_wait(const Call& call);
  void on_signal(const Call& call, int signal);
  void on_end(const Call& call, int status);

 private:
  struct Begun {
    std::string name, text;
    bool waits = false;
  };

  void print(const Call& call, const std::string& text);

  std::function<void(const std::string&)> print_;
  std::map<const Thread*, Begun> begun_;
};

}  // namespace tools::program
