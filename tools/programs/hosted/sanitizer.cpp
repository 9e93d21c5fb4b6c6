#include "tools/programs/hosted/sanitizer.hpp"

#include <dlfcn.h>
#include <fcntl.h>
#include <unistd.h>

#include <bit>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <iostream>
#include <sstream>
#include <vector>

#include "core/base/bad_input.hpp"
#include "sim/base/text/words.hpp"
#include "tools/programs/hosted/copy_names.hpp"
#include "tools/programs/hosted/crash_guard.hpp"
#include "tools/programs/hosted/sanitizer_report.hpp"

namespace tools {
namespace {

constexpr const char* kPreload = "LD_PRELOAD";
constexpr const char* kUsersPreload = "BELLWETHER_USERS_PRELOAD";  // set only across the restart

// Commands that this process starts must not get the runtime.
bool restore_preload() {
  const char* const users = std::getenv(kUsersPreload);
  if (users == nullptr) return false;
  *users == '\0' ? unsetenv(kPreload) : setenv(kPreload, users, 1);
  unsetenv(kUsersPreload);
  return true;
}

const bool kHasRestarted = restore_preload();

template <class Function>
Function* of_runtime(const char* name) {
  return reinterpret_cast<Function*>(dlsym(RTLD_DEFAULT, name));
}

// The symbolizer of g++ knows only the libraries that were loaded before its first report. For a later copy, a frame is
// "#0 0x7f12  (COPY+0x2a1f)". This returns the lines that it would have in the first copy, one for each inlined call.
std::string frames_in_first_copy(const std::string& line) {
  const std::size_t name = line.find(" (/"), offset = line.find("+0x", name);
  if (!line.starts_with("    #") || offset == std::string::npos) return line + "\n";
  const std::byte* const base = base_of_first_copy(line.substr(0, offset).substr(name + std::strlen(" (")));
  if (base == nullptr) return line + "\n";
  const std::byte* const after = base + std::stoull(line.substr(offset), nullptr, 16) + 1;  // like a return address
  std::vector<char> texts(32 << 10);                                                        // each ends with a zero
  of_runtime<void(const void*, const char*, char*, std::size_t)>("__sanitizer_symbolize_pc")(
      after, "    #0 %p %F %L", texts.data(), texts.size() - 2);
  std::string frames;
  for (const char* text = texts.data(); *text != '\0'; text += std::strlen(text) + 1) frames.append(text).append("\n");
  return frames;
}

[[maybe_unused]] void on_report(const char* report) {
  std::istringstream lines{report};
  std::string complete;
  for (std::string line; std::getline(lines, line);) complete += frames_in_first_copy(line);
  complain(summary_of_report(with_original_paths(complete)));
  [[maybe_unused]] const int failed = ftruncate(sanitizer_output(), 0);
}

}  // namespace

bool has_sanitizer_runtime() {
  return of_runtime<void()>("__asan_init") != nullptr;
}

void restart_with_sanitizer(const std::string& runtime) {
  if (kHasRestarted) throw BadInput(runtime + " cannot be preloaded; build the node as a program, without -shared");
  std::vector<std::string> words;
  std::ifstream command{"/proc/self/cmdline"};
  for (std::string word; std::getline(command, word, '\0');) words.push_back(word);
  const std::vector<char*> arguments = sim::pointers_to(words);

  const char* const given = std::getenv(kPreload);
  const std::string users = given != nullptr ? given : "";
  setenv(kUsersPreload, users.c_str(), 1);
  setenv(kPreload, (runtime + ":" + users).c_str(), 1);
  std::cout.flush();
  execv("/proc/self/exe", arguments.data());
  const std::string error = std::strerror(errno);
  restore_preload();
  throw BadInput("the command cannot start itself anew (" + error + "); run it with LD_PRELOAD=" + runtime);
}

// The first report of UndefinedBehaviorSanitizer closes it. Its number is high, so that no other file takes it then.
void* descriptor_for_reports() {
  constexpr int kLeastNumber = 500;
  static const int number = fcntl(sanitizer_output(), F_DUPFD_CLOEXEC, kLeastNumber);
  dup3(sanitizer_output(), number, O_CLOEXEC);
  return std::bit_cast<void*>(std::intptr_t{number});
}

void catch_sanitizer_reports() {
#ifndef WITH_SANITIZER  // then a report may be about this program
  of_runtime<void(void*)>("__sanitizer_set_report_fd")(descriptor_for_reports());
  of_runtime<void(void (*)(const char*))>("__asan_set_error_report_callback")(on_report);
#endif
}

}  // namespace tools

#ifndef WITH_SANITIZER  // which has these functions, and must stop at this program's own errors

namespace tools {
namespace {

constexpr int kRead = 0;
constexpr int kWrite = 1;

// The compiler calls a function for each bad access, and does not expect it to return. The runtime's would end the
// process; this other way into the runtime obeys `halt_on_error`.
[[noreturn, gnu::always_inline]] inline void on_bad_access(void* address, int access, std::size_t size) {
  using Report = void(void* code, void* frame, void* stack, void* address, int access, std::size_t size);
  void* const frame = __builtin_frame_address(0);
  of_runtime<Report>("__asan_report_error")(__builtin_return_address(0), frame, frame, address, access, size);
  complain("has made an access that AddressSanitizer forbids");  // unless its report has said more
  abandon_call(ShowPlace::no);
}

}  // namespace
}  // namespace tools

// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming)
// clang-format off
extern "C" {

// ASAN_OPTIONS and UBSAN_OPTIONS override these. Leaks are not looked for, since an abandoned node frees nothing.
[[gnu::used]] const char* __asan_default_options() {
  return "halt_on_error=0:suppress_equal_pcs=0:abort_on_error=1:detect_leaks=0:detect_odr_violation=0:"
         "alloc_dealloc_mismatch=0:handle_segv=0:handle_sigbus=0:handle_sigfpe=0:use_sigaltstack=0:color=never:"
         "malloc_context_size=8";
}
[[gnu::used]] const char* __ubsan_default_options() { return "halt_on_error=0:abort_on_error=1"; }

[[gnu::used]] void __asan_report_load1(void* at) { tools::on_bad_access(at, tools::kRead, 1); }
[[gnu::used]] void __asan_report_load2(void* at) { tools::on_bad_access(at, tools::kRead, 2); }
[[gnu::used]] void __asan_report_load4(void* at) { tools::on_bad_access(at, tools::kRead, 4); }
[[gnu::used]] void __asan_report_load8(void* at) { tools::on_bad_access(at, tools::kRead, 8); }
[[gnu::used]] void __asan_report_load16(void* at) { tools::on_bad_access(at, tools::kRead, 16); }
[[gnu::used]] void __asan_report_load_n(void* at, std::size_t size) { tools::on_bad_access(at, tools::kRead, size); }
[[gnu::used]] void __asan_report_store1(void* at) { tools::on_bad_access(at, tools::kWrite, 1); }
[[gnu::used]] void __asan_report_store2(void* at) { tools::on_bad_access(at, tools::kWrite, 2); }
[[gnu::used]] void __asan_report_store4(void* at) { tools::on_bad_access(at, tools::kWrite, 4); }
[[gnu::used]] void __asan_report_store8(void* at) { tools::on_bad_access(at, tools::kWrite, 8); }
[[gnu::used]] void __asan_report_store16(void* at) { tools::on_bad_access(at, tools::kWrite, 16); }
[[gnu::used]] void __asan_report_store_n(void* at, std::size_t size) { tools::on_bad_access(at, tools::kWrite, size); }

}  // extern "C"
// clang-format on
// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)

#endif
