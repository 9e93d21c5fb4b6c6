#include "tools/programs/hosted/crash_guard.hpp"

#include <dlfcn.h>
#include <execinfo.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <csetjmp>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <mutex>
#include <span>
#include <system_error>
#include <utility>

#include "sim/kernel/tracee/native_frames.hpp"
#include "tools/programs/hosted/copy_names.hpp"

namespace tools {
namespace {

// Ticks that a thread misses while others run, or in a debugger, count as one. Debuggers pass this signal in silence.
constexpr int kTickSignal = SIGVTALRM;
constexpr int kExited = 0;  // in place of a signal
constexpr int kReturned = -1;
constexpr timespec kTick{0, 10'000'000};
constexpr int kTicksOfLoop = 200;
constexpr int kTicksOfKnownLoop = 10;  // shrinking meets it again and again
constexpr int kMostTicks = 500;
constexpr long kMostKilobytes = 2 << 20;  // an abandoned call frees nothing

struct GuardedCall {
  const void* object;
  sigjmp_buf escape;
  int ticks, signal;
  std::array<void*, 32> stack;  // at the signal
  std::ptrdiff_t first, depth;

  // Leaves out the frames up to `caller`, which for a handler is the kernel's return from it. Their number is not
  // fixed: AddressSanitizer's backtrace() has one of its own.
  [[gnu::always_inline]] void note_stack(const void* caller) {
    depth = backtrace(stack.data(), static_cast<int>(stack.size()));
    first = std::find(stack.begin(), stack.begin() + depth, caller) + 1 - stack.begin();
  }
  [[nodiscard]] std::span<void* const> frames() const {
    return {stack.begin() + std::min(first, depth), stack.begin() + depth};
  }
};

thread_local GuardedCall guarded;
thread_local std::string complaint;  // of the present call
thread_local volatile sig_atomic_t is_in_call = 0;
std::atomic<int> ticks_allowed = kTicksOfLoop;
pid_t guarded_process = 0;

// Damage may show only after its run, and in another thread.
thread_local const FatalReport* own_report = nullptr;
std::atomic<const FatalReport*> newest_report = nullptr;

void write_or_give_up(int file, std::string_view text) {
  [[maybe_unused]] const ssize_t written = write(file, text.data(), text.size());
}

void show_sanitizer_output() {
  std::array<char, 4096> text{};
  for (ssize_t at = 0, size = 0; (size = pread(sanitizer_output(), text.data(), text.size(), at)) > 0; at += size)
    write_or_give_up(STDERR_FILENO, {text.data(), static_cast<std::size_t>(size)});
}

[[noreturn]] void end_process(std::string_view cause) {
  static std::atomic<pid_t> reporter = 0;
  is_in_call = 0;
  if (pid_t first = 0; !reporter.compare_exchange_strong(first, gettid())) {
    while (first != gettid()) pause();
    _exit(1);
  }
  const FatalReport& report = own_report != nullptr ? *own_report : *newest_report;
  write_or_give_up(open(report.path.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0666), report.scenario);
  show_sanitizer_output();
  write_or_give_up(STDERR_FILENO, "\nbellwether: program-ended: a node ");
  write_or_give_up(STDERR_FILENO, cause);
  write_or_give_up(STDERR_FILENO, report.advice);
  _exit(1);
}

// exit() destroys the objects of its thread first.
struct ThreadEnd {
  std::shared_ptr<const FatalReport> report;
  ~ThreadEnd() {
    if (is_in_call != 0) end_process("has called exit()");
    own_report = nullptr;
  }
};

Dl_info owner_of(const void* address) {
  Dl_info owner{};
  dladdr(address, &owner);
  return owner;
}

bool is_of_node(const void* address) {
  return owner_of(address).dli_fbase == owner_of(guarded.object).dli_fbase;
}

// Then the heap is damaged, or locked.
bool is_of_allocator(const void* address) {
  const char* const symbol = owner_of(address).dli_sname;
  const std::string_view name = symbol != nullptr ? symbol : "";
  return name.ends_with("alloc") || name.ends_with("free") || name == "_Znwm";
}

// Then the sanitizer has given up, and cannot report again.
bool is_of_sanitizer(const void* address) {
  const char* const library = owner_of(address).dli_fname;
  return library != nullptr && is_sanitizer_runtime(library);
}

void on_crash_signal(int signal) {
  const bool was_in_call = is_in_call != 0;
  is_in_call = 0;
  guarded.signal = signal;
  if (was_in_call) guarded.note_stack(__builtin_return_address(0));
  if (was_in_call && signal == SIGABRT && std::ranges::any_of(guarded.frames(), is_of_sanitizer))
    end_process("has caused the sanitizer's report above");
  if (!was_in_call || std::ranges::any_of(guarded.frames(), is_of_allocator))
    end_process("has probably damaged memory, and the simulator has crashed");
  siglongjmp(guarded.escape, 1);
}

// A library that is interrupted may hold a lock, so this waits for a tick in the node's own code.
void on_tick(int signal) {
  if (is_in_call == 0) return;
  ++guarded.ticks;
  if (guarded.ticks < kTicksOfKnownLoop) return;
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  if (usage.ru_maxrss > kMostKilobytes) end_process("does not return from a handler, and has filled 2 GB of memory");
  if (guarded.ticks > kMostTicks) end_process("does not return from a handler");
  if (guarded.ticks < ticks_allowed) return;
  guarded.signal = signal;
  guarded.note_stack(__builtin_return_address(0));
  if (!guarded.frames().empty() && is_of_node(guarded.frames().front())) siglongjmp(guarded.escape, 1);
}

void escape_from_exit() {
  if (is_in_call == 0 || getpid() != guarded_process) return;
  guarded.signal = kExited;
  guarded.note_stack(__builtin_return_address(0));
  siglongjmp(guarded.escape, 1);
}

void install_handlers() {
  guarded_process = getpid();
  sanitizer_output();  // a signal handler must not open it
  std::at_quick_exit([] { end_process("has called quick_exit()"); });
  backtrace(guarded.stack.data(), 1);  // its first call loads a library
  struct sigaction action {};
  action.sa_flags = SA_ONSTACK | SA_NODEFER | SA_RESTART;
  action.sa_handler = on_crash_signal;
  for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT}) sigaction(signal, &action, nullptr);
  action.sa_handler = on_tick;
  sigaction(kTickSignal, &action, nullptr);
  static const std::terminate_handler kOuter = std::get_terminate();
  std::set_terminate([] { is_in_call != 0 ? std::abort() : kOuter(); });
}

// A frame has the address after its call, unless a signal has interrupted it.
program::CodePlace code_place(const void* frame, bool is_interrupted) {
  const Dl_info owner = owner_of(frame);
  if (owner.dli_fname == nullptr || base_of_first_copy(owner.dli_fname) == nullptr) return {};  // of the simulator
  const std::ptrdiff_t offset = static_cast<const char*>(frame) - static_cast<const char*>(owner.dli_fbase);
  return {std::filesystem::absolute(with_original_paths(owner.dli_fname)),
          static_cast<std::uint64_t>(offset) - (is_interrupted ? 0 : 1)};
}

// In a deep recursion, the innermost frames depend on where the stack has ended, and would differ between two runs. So
// only the recursive call with the lowest address is shown.
std::vector<program::CodePlace> stack_to_show(std::span<void* const> frames, bool is_interrupted) {
  const auto recurs = [&](const void* frame) { return is_of_node(frame) && std::ranges::count(frames, frame) > 1; };
  const auto lowest_call = [&](const void* frame) { return std::pair{!recurs(frame), frame}; };
  if (!frames.empty() && recurs(frames.back()))
    return {code_place(std::ranges::min(frames.subspan(1), {}, lowest_call), false)};
  std::vector<program::CodePlace> stack;
  for (const void* frame : frames) stack.push_back(code_place(frame, is_interrupted && stack.empty()));
  return stack;
}

std::string place_of_crash(bool is_interrupted = false) {
  std::string text;
  for (const std::string& frame : program::own_frames(stack_to_show(guarded.frames(), is_interrupted)))
    text += (text.empty() ? " in " : "\n  in ") + frame;
  return text;
}

}  // namespace

CrashGuard::CrashGuard(FatalReport report) {
  static std::mutex mutex;
  static std::shared_ptr<const FatalReport> newest;
  thread_local ThreadEnd own;
  const auto shared = std::make_shared<const FatalReport>(std::move(report));
  own_report = shared.get();
  own.report = shared;
  const std::scoped_lock lock{mutex};
  newest_report = own_report;
  if (!newest) install_handlers();
  newest = shared;

  sigevent event{};
  event.sigev_notify = SIGEV_THREAD_ID;
  event.sigev_signo = kTickSignal;
  event._sigev_un._tid = gettid();
  if (timer_create(CLOCK_MONOTONIC, &event, &timer_) != 0)
    throw std::system_error(errno, std::generic_category(), "timer_create");
  const itimerspec ticking{kTick, kTick};
  timer_settime(timer_, 0, &ticking, nullptr);

  constexpr std::size_t kStackBytes = 64 << 10;
  stack_ = std::make_unique_for_overwrite<char[]>(kStackBytes);
  const stack_t stack{stack_.get(), 0, kStackBytes};
  sigaltstack(&stack, &outer_stack_);
}

CrashGuard::~CrashGuard() {
  timer_delete(timer_);
  sigaltstack(&outer_stack_, nullptr);
}

std::optional<CrashGuard::Crash> CrashGuard::call(const void* object, void (*work)(void*), void* argument) {
  guarded.object = object;
  guarded.ticks = 0;
  guarded.depth = 0;
  if (sigsetjmp(guarded.escape, 0) == 0) {
    is_in_call = 1;
    work(argument);
    guarded.signal = kReturned;
  }
  is_in_call = 0;
  if (!complaint.empty()) return Crash{std::exchange(complaint, {}) + place_of_crash(), false};
  if (guarded.signal == kReturned) return std::nullopt;
  if (guarded.signal == kExited) return Crash{"has called _exit()" + place_of_crash(), false};
  if (guarded.signal != kTickSignal)
    return Crash{std::string{"has crashed ("} + strsignal(guarded.signal) + ")" + place_of_crash(true), false};
  ticks_allowed = kTicksOfKnownLoop;
  return Crash{"does not return from a handler; is it in an endless loop?", true};
}

[[gnu::noinline]] void note_throw() {
  guarded.note_stack(__builtin_return_address(0));
}

std::string place_of_last_throw() {
  const std::string place = place_of_crash();
  return place.empty() ? "" : "\n " + place;
}

bool is_in_guarded_call() {
  return is_in_call != 0;
}

OutsideCall::OutsideCall() : was_in_call_{is_in_guarded_call()} {
  is_in_call = 0;
}

OutsideCall::~OutsideCall() {
  is_in_call = was_in_call_ ? 1 : 0;
}

void complain(std::string what) {
  if (is_in_call == 0) end_process("has probably damaged memory, and a sanitizer has noticed that in the simulator");
  if (complaint.empty()) complaint = std::move(what);
}

void abandon_call(ShowPlace show) {
  guarded.depth = show == ShowPlace::yes ? backtrace(guarded.stack.data(), guarded.stack.size()) : 0;
  siglongjmp(guarded.escape, 1);
}

int sanitizer_output() {
  static const int file = [] {
    const int made = memfd_create("sanitizer", MFD_CLOEXEC);
    fcntl(made, F_SETFL, O_APPEND);
    return made;
  }();
  return file;
}

bool is_sanitizer_runtime(std::string_view library) {
  const std::string_view name = library.substr(library.rfind('/') + 1);
  return name.starts_with("libasan.") || name.starts_with("libubsan.") || name.starts_with("libclang_rt.");
}

}  // namespace tools

// These replace the functions of the C library, which would end the command at once, with the node's exit code.
// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" [[gnu::used]] void _exit(int status) {
  tools::escape_from_exit();
  syscall(SYS_exit_group, status);
  __builtin_trap();  // in a child whose tracer has died, even that call fails
}

extern "C" [[gnu::used]] void _Exit(int status) noexcept {
  _exit(status);
}
// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)
