// A node or a monitor of a shared object. Each call of it is guarded, and has the object's own clocks and random
// numbers.
#pragma once

#include <bellwether/node.hpp>

#include "core/base/ids.hpp"
#include "core/trace/record.hpp"
#include "tools/programs/hosted/crash_guard.hpp"
#include "tools/programs/hosted/node_environment.hpp"

namespace tools {

class HostedObject {
 public:
  using Item = bellwether::abi::Item;
  using Kind = bellwether::abi::Kind;
  struct Output {
    Kind kind;
    std::string text, name;
    core::Member peer;
  };

  // REQUIRES: the entry and the guard outlive it.
  HostedObject(const bellwether::abi::Entry& entry, std::uint64_t seed, CrashGuard& guard);
  HostedObject(const HostedObject&) = delete;
  HostedObject& operator=(const HostedObject&) = delete;

  // These return why it has failed, as a clause that follows its name. REQUIRES for step(): it has not failed before.
  std::optional<std::string> step(core::Instant now, const Item& input);
  std::optional<std::string> destroy();

  // Of the last step.
  [[nodiscard]] std::vector<Output>& outputs() { return outputs_; }
  [[nodiscard]] core::Instant next_timer() const { return next_timer_; }

  void set_date_ahead(core::Duration ahead) { environment_.date_ahead = ahead; }

 private:
  const bellwether::abi::Entry& entry_;
  CrashGuard& guard_;
  NodeEnvironment environment_;
  void* object_;  // null after a crash, which may have left it in any state
  std::vector<Output> outputs_;
  core::Instant next_timer_ = core::Instant::never();
};

bool is_utf8(const std::string& text);

// The violation `program-ended`. `who`: a name; `why`: as HostedObject returns it; `occasion`: what it was handling.
core::Details report_of_end(const std::string& who, const std::string& why, const std::string& occasion);

}  // namespace tools
