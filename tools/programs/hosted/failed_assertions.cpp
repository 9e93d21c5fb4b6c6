// An assertion that fails in a node's code abandons the call, and its text goes into the verdict. The functions that
// these replace would print it, again in each run of a search.
#include <string>

#include "tools/programs/hosted/crash_guard.hpp"
#include "tools/programs/hosted/hidden_functions.hpp"

namespace tools {
namespace {

void complain_of(const char* condition, const char* file, long line) {
  if (condition == nullptr) return complain("has failed an assertion of the C++ library");
  complain(std::string{"has failed the assertion `"} + condition + "` in " + file + ":" + std::to_string(line));
}

}  // namespace
}  // namespace tools

extern "C" {

// assert()
[[noreturn]] void on_assert(const char* condition, const char* file, unsigned line, const char* function) noexcept
    asm("__assert_fail");
[[gnu::used]] void on_assert(const char* condition, const char* file, unsigned line, const char* function) noexcept {
  if (!tools::is_in_guarded_call()) tools::hidden_by<on_assert>("__assert_fail")(condition, file, line, function);
  tools::complain_of(condition, file, line);
  tools::abandon_call(tools::ShowPlace::no);
}

// The checks of -D_GLIBCXX_ASSERTIONS.
[[noreturn]] void on_library_assert(const char* file, int line, const char* function, const char* condition) noexcept
    asm("_ZSt21__glibcxx_assert_failPKciS0_S0_");
[[gnu::used]] void on_library_assert(const char* file, int line, const char* function, const char* condition) noexcept {
  if (!tools::is_in_guarded_call())
    tools::hidden_by<on_library_assert>("_ZSt21__glibcxx_assert_failPKciS0_S0_")(file, line, function, condition);
  tools::complain_of(condition, file, line);
  tools::abandon_call(tools::ShowPlace::yes);
}

}  // extern "C"
