// What a thread does that can become a record of the run: it writes, sends, or ends its process.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/time.hpp"

namespace tools::program {

struct Call;

// It is the same in each replay, and tells the call from all others of its node.
struct VisibleCall {
  // crash: a signal such as SIGSEGV, in any process. kill: another fatal one, in the first process of a program.
  enum class Kind : std::uint8_t { write, send, exit, kill, crash };

  Kind kind = Kind::write;
  int process = 0, thread = 0;  // as the node shows them
  core::Instant began{};        // by the node's clock
  bool of_server = false;       // not of its adapter
  int number = 0;               // the descriptor, exit code or signal
  std::string bytes{};
  std::string receiver{};        // send: "10.0.0.2:7000"
  bool is_local = false;         // send: it stays on the node
  std::uint64_t log_writes = 0;  // by programs in the run so far; they take no time

  [[nodiscard]] bool ends_process() const { return kind >= Kind::exit; }
  friend bool operator==(const VisibleCall&, const VisibleCall&) = default;
};

// These change nothing of the run.
std::optional<VisibleCall> visible_call(const Call& call);
std::optional<VisibleCall> visible_signal(const Call& call, int signal);

}  // namespace tools::program
