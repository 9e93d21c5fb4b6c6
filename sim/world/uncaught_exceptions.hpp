// Notices in the output of programs that a thread has ended by an exception, as Python, Java and Rust print it. The
// process goes on, so no rule need fail.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/group/config.hpp"
#include "core/trace/record.hpp"

namespace sim {

class UncaughtExceptions final : public core::RecordSink {
 public:
  void on(const core::Record& record) override;
  // One for the first exception of each node.
  void add_warnings(const core::Config& group, std::vector<std::string>& warnings) const;

 private:
  struct Printed {
    core::Instant at;
    std::string text;
    bool complete = false;  // else its message is still to come
  };
  std::map<core::Member, Printed> first_;
};

}  // namespace sim
