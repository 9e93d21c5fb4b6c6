#include "tools/programs/hosted/refused_calls.hpp"

#include <cxxabi.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <bit>
#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/base/text/excerpt.hpp"
#include "tools/programs/hosted/crash_guard.hpp"
#include "tools/programs/hosted/node_threads.hpp"

namespace tools {
namespace {

// All arguments of these functions are integers or pointers, so one signature serves for all.
using Argument = std::uintptr_t;
using Arguments = std::array<Argument, 6>;
using AnyFunction = Argument(Argument, Argument, Argument, Argument, Argument, Argument);

enum class Effect {
  opens,         // a file, with flags in the next argument
  opens_stream,  // with a mode in the next argument
  creates,       // a file, or empties it
  makes_directory,
  changes_path,
  changes_descriptor,
  makes_temporary,
  starts_process,
  sets_variable,  // of the environment
  sets_locale,
  changes_runtime,
};

struct Refusal {
  std::string_view function;
  Effect effect;
  std::size_t subject = 0;  // the argument that names the file, variable or locale
};

// clang-format off
constexpr auto kRefusals = [] {
  using enum Effect;
  return std::to_array<Refusal>({
      {"open", opens}, {"open64", opens}, {"__open_2", opens}, {"__open64_2", opens}, {"shm_open", opens},
      {"openat", opens, 1}, {"openat64", opens, 1}, {"__openat_2", opens, 1}, {"__openat64_2", opens, 1},
      {"fopen", opens_stream}, {"fopen64", opens_stream}, {"freopen", opens_stream}, {"freopen64", opens_stream},
      {"creat", creates}, {"creat64", creates},
      {"mkdir", makes_directory}, {"mkdirat", makes_directory, 1},
      {"remove", changes_path}, {"rmdir", changes_path}, {"unlink", changes_path}, {"unlinkat", changes_path, 1},
      {"rename", changes_path}, {"renameat", changes_path, 1}, {"renameat2", changes_path, 1},
      {"link", changes_path, 1}, {"linkat", changes_path, 3},
      {"symlink", changes_path, 1}, {"symlinkat", changes_path, 2},
      {"truncate", changes_path}, {"truncate64", changes_path},
      {"chmod", changes_path}, {"lchmod", changes_path}, {"fchmodat", changes_path, 1},
      {"chown", changes_path}, {"lchown", changes_path}, {"fchownat", changes_path, 1},
      {"utime", changes_path}, {"utimes", changes_path}, {"lutimes", changes_path},
      {"futimesat", changes_path, 1}, {"utimensat", changes_path, 1},
      {"setxattr", changes_path}, {"lsetxattr", changes_path},
      {"removexattr", changes_path}, {"lremovexattr", changes_path},
      {"mkfifo", changes_path}, {"mkfifoat", changes_path, 1}, {"mknod", changes_path}, {"mknodat", changes_path, 1},
      {"mkstemp", changes_path}, {"mkstemp64", changes_path}, {"mkostemp", changes_path}, {"mkostemp64", changes_path},
      {"mkstemps", changes_path}, {"mkstemps64", changes_path}, {"mkostemps", changes_path},
      {"mkostemps64", changes_path}, {"mkdtemp", changes_path},
      {"shm_unlink", changes_path}, {"sem_open", changes_path}, {"sem_unlink", changes_path},
      {"fchmod", changes_descriptor}, {"fchown", changes_descriptor}, {"futimens", changes_descriptor},
      {"futimes", changes_descriptor}, {"fsetxattr", changes_descriptor}, {"fremovexattr", changes_descriptor},
      {"tmpfile", makes_temporary}, {"tmpfile64", makes_temporary},
      {"system", starts_process}, {"popen", starts_process}, {"fork", starts_process}, {"vfork", starts_process},
      {"_Fork", starts_process}, {"daemon", starts_process},
      {"posix_spawn", starts_process}, {"posix_spawnp", starts_process},
      {"execl", starts_process}, {"execle", starts_process}, {"execlp", starts_process}, {"execv", starts_process},
      {"execve", starts_process}, {"execvp", starts_process}, {"execvpe", starts_process}, {"fexecve", starts_process},
      {"setenv", sets_variable}, {"putenv", sets_variable}, {"unsetenv", sets_variable}, {"setlocale", sets_locale, 1},
      {"clearenv", changes_runtime}, {"chdir", changes_runtime}, {"fchdir", changes_runtime},
      {"chroot", changes_runtime}, {"hcreate", changes_runtime}, {"getopt", changes_runtime},
      {"__posix_getopt", changes_runtime}, {"getopt_long", changes_runtime}, {"getopt_long_only", changes_runtime},
      {"_ZNSt6locale6globalERKS_", changes_runtime},
      {"_ZNSt3pmr20set_default_resourceEPNS_15memory_resourceE", changes_runtime}});
}();

// For syscall(): the numbers of calls that have the arguments of a function above.
constexpr auto kRefusedNumbers = std::to_array<std::pair<long, std::string_view>>({
#ifdef SYS_open  // newer architectures have only the others
    {SYS_open, "open"}, {SYS_creat, "creat"}, {SYS_mkdir, "mkdir"}, {SYS_rmdir, "rmdir"}, {SYS_unlink, "unlink"},
    {SYS_rename, "rename"}, {SYS_renameat, "renameat"}, {SYS_link, "link"}, {SYS_symlink, "symlink"},
    {SYS_chmod, "chmod"}, {SYS_chown, "chown"}, {SYS_lchown, "lchown"}, {SYS_utime, "utime"}, {SYS_utimes, "utimes"},
    {SYS_mknod, "mknod"}, {SYS_fork, "fork"}, {SYS_vfork, "vfork"},
#endif
    {SYS_openat, "openat"}, {SYS_mkdirat, "mkdirat"}, {SYS_unlinkat, "unlinkat"}, {SYS_renameat2, "renameat2"},
    {SYS_linkat, "linkat"}, {SYS_symlinkat, "symlinkat"}, {SYS_truncate, "truncate"}, {SYS_fchmod, "fchmod"},
    {SYS_fchmodat, "fchmodat"}, {SYS_fchown, "fchown"}, {SYS_fchownat, "fchownat"}, {SYS_utimensat, "utimensat"},
    {SYS_mknodat, "mknodat"}, {SYS_execve, "execve"}, {SYS_chdir, "chdir"}, {SYS_fchdir, "fchdir"}});

// The others fail with -1.
constexpr auto kFailWithZero = std::to_array<std::string_view>({
    "fopen", "fopen64", "freopen", "freopen64", "mkdtemp", "sem_open", "tmpfile", "tmpfile64", "popen", "setlocale",
    "hcreate"});

constexpr auto kDevicesWithoutContents = std::to_array<std::string_view>({
    "/dev/null", "/dev/zero", "/dev/random", "/dev/urandom", "/dev/tty", "/dev/stdout", "/dev/stderr",
    "/dev/fd/1", "/dev/fd/2", "/proc/self/fd/1", "/proc/self/fd/2"});
// clang-format on

constexpr std::size_t kLongestSubject = 300;

void (*end_at_refusal)() = nullptr;
std::mutex coverage_mutex;
thread_local bool is_turn_of_coverage = false;

std::string_view text_in(Argument argument) {
  return argument == 0 ? "" : std::bit_cast<const char*>(argument);
}

bool may_be_written(std::string_view path) {
  if (is_turn_of_coverage && std::getenv("LLVM_PROFILE_FILE") != nullptr) return true;  // a pattern for any name
  return std::ranges::count(kDevicesWithoutContents, path) > 0 || path.ends_with(".gcda") || path.ends_with(".profraw");
}

bool is_harmless(const Refusal& refusal, const Arguments& arguments) {
  const Argument subject = arguments.at(refusal.subject), next = arguments.at(refusal.subject + 1);
  switch (refusal.effect) {
    case Effect::opens:
      return (next & (O_ACCMODE | O_CREAT | O_TRUNC)) == 0 || may_be_written(text_in(subject));
    case Effect::opens_stream:
      return text_in(next).find_first_of("wa+") == std::string_view::npos || subject == 0 ||
             may_be_written(text_in(subject));
    case Effect::creates:
      return may_be_written(text_in(subject));
    case Effect::makes_directory:
      return is_turn_of_coverage;
    case Effect::sets_variable:
      return text_in(subject).starts_with("__LLVM_PROFILE");
    case Effect::sets_locale:  // the simulator's is "C"
      return subject == 0 || text_in(subject) == "C" || text_in(subject) == "POSIX";
    default:
      return false;
  }
}

std::string complaint_about_file(const std::string& file) {
  return "would change " + cut(file, kLongestSubject) +
         ", but a shared object has no files; use save() for its state and log() for its output, or build it as a "
         "program, without -shared";
}

std::string file_of_descriptor(Argument descriptor) {
  std::error_code unknown;
  return std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(static_cast<int>(descriptor)), unknown);
}

std::string name_in_source(const std::string& symbol) {
  if (!symbol.starts_with("_Z")) return symbol;
  const std::unique_ptr<char, void (*)(void*)> text{abi::__cxa_demangle(symbol.c_str(), nullptr, nullptr, nullptr),
                                                    std::free};
  const std::string signature = text == nullptr ? symbol : text.get();
  return signature.substr(0, signature.find('('));
}

std::string complaint_about(const Refusal& refusal, const Arguments& arguments) {
  const Argument subject = arguments.at(refusal.subject);
  const std::string calls = "calls " + name_in_source(std::string{refusal.function}) + "()";
  switch (refusal.effect) {
    case Effect::changes_descriptor:
      return complaint_about_file("the file " + file_of_descriptor(subject));
    case Effect::makes_temporary:
      return complaint_about_file("a temporary file");
    case Effect::starts_process:
      return calls +
             ", but another process could change real files; use save() for its state, or build it as a program, "
             "without -shared";
    case Effect::sets_variable:
    case Effect::sets_locale:
    case Effect::changes_runtime:
      return calls +
             ", which changes the C or C++ library for all nodes and runs; leave that out, or build it as a program, "
             "without "
             "-shared";
    default:
      return complaint_about_file("the file " + std::string{text_in(subject)});
  }
}

// In a handler, a refusal does not return.
bool is_refused(const Refusal& refusal, const Arguments& arguments) {
  ThreadComplaint* const of_thread = complaint_of_this_thread();
  const bool is_of_node = is_in_guarded_call() || of_thread != nullptr || end_at_refusal != nullptr;
  if (!is_of_node || is_harmless(refusal, arguments)) return false;
  if (end_at_refusal != nullptr) end_at_refusal();
  if (of_thread == nullptr) {
    complain(complaint_about(refusal, arguments));
    abandon_call(ShowPlace::yes);
  }
  of_thread->add(complaint_about(refusal, arguments));
  errno = EROFS;
  return true;
}

std::optional<std::size_t> row_of_refusal(std::string_view function) {
  const auto found = std::ranges::find(kRefusals, function, &Refusal::function);
  if (found == kRefusals.end()) return std::nullopt;
  return static_cast<std::size_t>(found - kRefusals.begin());
}

std::array<std::atomic<AnyFunction*>, kRefusals.size()> real_functions;

[[gnu::noinline]] Argument refuse_or_call(std::size_t row, const Arguments& arguments) {
  const Refusal& refusal = kRefusals.at(row);
  if (!is_refused(refusal, arguments)) return std::apply(real_functions.at(row).load(), arguments);
  return std::ranges::count(kFailWithZero, refusal.function) > 0 ? 0 : static_cast<Argument>(-1);
}

template <std::size_t Row>
Argument replacement_in_row(Argument a, Argument b, Argument c, Argument d, Argument e, Argument f) {
  return refuse_or_call(Row, {a, b, c, d, e, f});
}

constexpr auto kReplacements = []<std::size_t... Row>(std::index_sequence<Row...>) {
  return std::array<AnyFunction*, sizeof...(Row)>{replacement_in_row<Row>...};
}
(std::make_index_sequence<kRefusals.size()>{});

long replacement_of_syscall(long number, Argument a, Argument b, Argument c, Argument d, Argument e, Argument f) {
  for (const auto& [refused, function] : kRefusedNumbers)
    if (refused == number && is_refused(kRefusals.at(row_of_refusal(function).value()), {a, b, c, d, e, f})) return -1;
  return syscall(number, a, b, c, d, e, f);
}

}  // namespace

const void* refusal_of(const char* name) {
  const std::string_view function = name;
  if (function == "syscall") return reinterpret_cast<const void*>(replacement_of_syscall);
  if (function == "pthread_create") return thread_starter();
  const std::optional<std::size_t> row = row_of_refusal(function);
  if (!row) return nullptr;
  // The child of vfork() must not return from the replacement.
  void* const real = dlsym(RTLD_DEFAULT, function == "vfork" ? "fork" : name);
  real_functions.at(*row) = reinterpret_cast<AnyFunction*>(real);
  return real == nullptr ? nullptr : reinterpret_cast<const void*>(kReplacements.at(*row));
}

void on_each_refusal(void (*end)()) {
  end_at_refusal = end;
}

// With end_at_refusal, this is the child of a fork(), which may have got the mutex locked.
CoverageTurn::CoverageTurn(bool is_needed) {
  if (is_needed && end_at_refusal == nullptr) lock_ = std::unique_lock{coverage_mutex};
  is_turn_of_coverage = is_needed;
}

CoverageTurn::~CoverageTurn() {
  is_turn_of_coverage = false;
}

}  // namespace tools
