#include "sim/kernel/scheduler/spin_loop.hpp"

#include <sys/ptrace.h>
#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <utility>
#include <vector>

#include "core/base/digest.hpp"
#include "sim/kernel/state/signals.hpp"

namespace tools::program {
namespace {

constexpr std::size_t kLongestLoop = 1'000;  // instructions

// Where a thread is, and what its registers hold.
struct State {
  Address outerness = 0, instruction = 0;  // outer functions come first
  std::uint64_t values = 0, flags = 0;

  auto operator<=>(const State&) const = default;
  [[nodiscard]] std::pair<Address, Address> point() const { return {outerness, instruction}; }
  [[nodiscard]] std::uint64_t hash() const { return values ^ flags; }
};

State state_of(pid_t thread) {
  constexpr std::uint64_t kResultFlags = 0x8d5;  // carry, parity, adjust, zero, sign and overflow
  Registers registers = read_registers(thread);
  const std::uint64_t flags = std::exchange(registers.eflags, 0) & kResultFlags;
  user_fpregs_struct floating{};
  ptrace(PTRACE_GETFPREGS, thread, nullptr, &floating);
  core::Hasher values;
  values.words({reinterpret_cast<const char*>(&registers), sizeof registers});
  values.words({reinterpret_cast<const char*>(floating.st_space), sizeof floating.st_space});
  values.words({reinterpret_cast<const char*>(floating.xmm_space), sizeof floating.xmm_space});
  return {~registers.rsp, registers.rip, values.digest().low, flags};
}

// Runs a thread one instruction at a time.
class Stepper {
 public:
  explicit Stepper(pid_t thread)
      : thread_{thread}, blocked_{blocked_signals(thread)}, has_signal_{pending_signals(thread) != 0} {
    block_signals(thread, 0);  // a blocked SIGTRAP would lose its handler
  }
  ~Stepper() { block_signals(thread_, blocked_); }
  Stepper(const Stepper&) = delete;
  Stepper& operator=(const Stepper&) = delete;

  [[nodiscard]] const State& state() const { return state_; }

  // False: it is at a system call, or at a signal or a fault, which will come again.
  bool step() {
    constexpr std::uint16_t kSystemCall = 0x050f;
    int status = 0;
    if (has_signal_ || read_value<std::uint16_t>(thread_, state_.instruction) == kSystemCall ||
        ptrace(PTRACE_SINGLESTEP, thread_, nullptr, nullptr) != 0 || !wait_for_stop(thread_, &status) ||
        WSTOPSIG(status) != SIGTRAP)
      return false;
    state_ = state_of(thread_);
    return true;
  }

 private:
  pid_t thread_;
  std::uint64_t blocked_;
  bool has_signal_;
  State state_ = state_of(thread_);
};

// The states after each step, until the values of the registers recur. Empty: they do not.
std::vector<State> first_turn(Stepper& stepper) {
  if (!stepper.step()) return {};  // the stop itself may show in the registers
  const std::uint64_t start = stepper.state().values;
  std::vector<State> turn;
  while (turn.size() < kLongestLoop && stepper.step()) {
    turn.push_back(stepper.state());
    if (stepper.state().values == start) return turn;
  }
  return {};
}

// A counter in memory shows only in the flags, and there within three turns.
std::optional<IdleWait> idle_loop_from_here(pid_t thread) {
  constexpr std::size_t kTurns = 3;
  Stepper stepper{thread};
  std::vector<State> turn = first_turn(stepper);
  if (turn.empty()) return std::nullopt;
  const auto after_head = std::ranges::min_element(turn) + 1;
  const std::size_t steps = (kTurns - 1) * turn.size() + static_cast<std::size_t>(after_head - turn.begin());
  for (std::size_t step = 0; step < steps; ++step)
    if (!stepper.step() || stepper.state() != turn[step % turn.size()]) return std::nullopt;
  std::rotate(turn.begin(), after_head, turn.end());
  IdleWait loop;
  for (const State& state : turn) loop.states.push_back(state.hash());
  return loop;
}

}  // namespace

void step_to_loop_head(pid_t thread) {
  Stepper stepper{thread};
  auto head = stepper.state().point();
  for (std::size_t steps = 0; steps < (stepper.state().point() == head ? 1 : 2) * kLongestLoop && stepper.step();
       ++steps)
    head = std::min(head, stepper.state().point());
}

// In a function that a turn calls twice, the registers recur too early.
std::optional<IdleWait> find_idle_loop(pid_t thread) {
  if (auto loop = idle_loop_from_here(thread)) return loop;
  step_to_loop_head(thread);
  return idle_loop_from_here(thread);
}

bool still_idles(pid_t thread, const IdleWait& loop) {
  Stepper stepper{thread};
  return std::ranges::all_of(loop.states,
                             [&](std::uint64_t state) { return stepper.step() && stepper.state().hash() == state; });
}

}  // namespace tools::program
