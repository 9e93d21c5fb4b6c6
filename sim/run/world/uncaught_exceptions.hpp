// Warns of the exceptions that programs print. The process often goes on, so no rule need fail.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/group/config.hpp"
#include "core/trace/record.hpp"
#include "sim/base/text/exception_reader.hpp"
#include "sim/run/record/outcome.hpp"

namespace sim {

class UncaughtExceptions final : public core::RecordSink {
 public:
  void on(const core::Record& record) override;
  // One for each of the first few different exceptions, unless the outcome quotes it already.
  void add_warnings(const core::Config& group, Outcome& outcome) const;

 private:
  struct Printed {
    tools::PrintedException first;
    core::Member node;
    core::Instant at;
    std::uint64_t count = 1;
    std::string later_place{};  // if the lines after it have named that
  };

  void note_place(const core::Record& line);

  std::map<core::Member, tools::ExceptionReader> readers_;
  std::vector<Printed> printed_;
};

}  // namespace sim
