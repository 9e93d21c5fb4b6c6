// The key `chain` of a test: events that depend on one which is still on its way.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

#include "sim/judge/operations/operation.hpp"

namespace tools {

class Chain {
 public:
  explicit Chain(std::uint32_t length) : length_{length} {}

  // Makes this request the next link. Returns the time until the next one, in place of the usual `gap`. Links of one
  // instant could reach a node in reverse, and then its order of events would contradict their causes.
  core::Duration add(Json& request, core::Duration gap) {
    Json& causes = request["depends_on"];
    if (!newest_.empty() && std::count(causes.begin(), causes.end(), newest_) == 0) causes.push_back(newest_);
    const bool ends = ++links_ % length_ == 0;
    newest_ = ends ? "" : request["event"].get<std::string>();
    return ends ? gap * length_ : core::Duration::ms(2);
  }

  // No client names a cause that it knows to have failed.
  void on_result(const Operation& operation) {
    if (!newest_.empty() && operation.result != Operation::Result::ok && operation.name() == newest_) newest_.clear();
  }

 private:
  std::uint32_t length_;
  std::uint64_t links_ = 0;
  std::string newest_;  // "": the next event begins a chain
};

}  // namespace tools
