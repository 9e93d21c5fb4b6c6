// One start of a node or a monitor of a shared object. Each call of it is guarded, and has its own variables, clocks
// and random numbers.
#pragma once

#include <bellwether/node.hpp>

#include "core/base/ids.hpp"
#include "core/trace/record.hpp"
#include "tools/programs/hosted/crash_guard.hpp"
#include "tools/programs/hosted/node_environment.hpp"
#include "tools/programs/hosted/own_variables.hpp"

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

  enum class Role : bool { node, monitor };

  // Throws BadInput. REQUIRES: the copies and the guard outlive it, and one thread uses it.
  HostedObject(CopyPool& copies, Role role, std::uint64_t seed, CrashGuard& guard);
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
  template <class Work>
  std::optional<CrashGuard::Crash> call(Work work);
  std::optional<CrashGuard::Crash> construct();

  OwnVariables variables_;
  const bellwether::abi::Entry& entry_;
  CrashGuard& guard_;
  std::uint64_t seed_;
  NodeEnvironment environment_;
  void* object_ = nullptr;  // null before the first step; and after a crash, which may have left it in any state
  std::vector<Output> outputs_;
  core::Instant next_timer_ = core::Instant::never();
};

bool is_utf8(const std::string& text);

// The violation `program-ended`. `who`: a name; `why`: as HostedObject returns it; `occasion`: what it was handling.
core::Details report_of_end(const std::string& who, const std::string& why, const std::string& occasion);

}  // namespace tools
