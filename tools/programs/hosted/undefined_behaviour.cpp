// Nodes that are built with UndefinedBehaviorSanitizer. Its runtime reports each place only once, and notes that in the
// data which the compiler passes to it. So the handlers here take the place of the runtime's, and call those with a
// copy. A report ends only the call that has caused it, and the failure can be shrunk like any other.
#ifndef WITH_SANITIZER  // which has these functions, and must stop at this program's own errors

#include <dlfcn.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <bit>
#include <cctype>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "tools/programs/hosted/crash_guard.hpp"
#include "tools/programs/hosted/loaded_library.hpp"
#include "tools/programs/hosted/sanitizer.hpp"
#include "tools/programs/hosted/sanitizer_report.hpp"

namespace tools {
namespace {

using Word = std::uintptr_t;
using CheckHandler = void(void* data, Word, Word, Word);

// The data of each check begins with this.
struct SourcePlace {
  const char* file;
  std::uint32_t line;
  std::uint32_t column;
};

constexpr std::size_t kMostWords = 5;
constexpr std::string_view kHandlerPrefix = "__ubsan_handle_";

struct Check {
  const char* handler;
  std::size_t words;      // of its data
  bool may_find_nothing;  // the handler decides whether there is an error
  std::atomic<CheckHandler*> of_runtime = nullptr;
};

thread_local bool has_reported = false;

// In the library that has this code, or in those that it links.
template <class Function>
Function* seen_from(const void* code, const char* name) {
  const link_map* const library = library_at(code);
  void* const handle = library == nullptr ? nullptr : dlopen(library->l_name, RTLD_LAZY | RTLD_NOLOAD);
  return handle == nullptr ? nullptr : reinterpret_cast<Function*>(dlsym(handle, name));
}

void complain_of(const std::string& what, const SourcePlace& place) {
  const std::string where =
      place.file == nullptr ? "" : " in " + std::string{place.file} + ":" + std::to_string(place.line);
  complain("has a report of UndefinedBehaviorSanitizer: " + what + where);
}

[[noreturn]] void end_call_for(const std::string& what, const SourcePlace& place) {
  complain_of(what, place);
  abandon_call(ShowPlace::no);
}

// The runtime is about to print the report.
void on_runtime_report(const void* runtime) {
  using GetReport = void(const char** kind, const char** message, const char** file, std::uint32_t* line,
                         std::uint32_t* column, char** address);
  const char* kind = nullptr;
  const char* message = nullptr;
  char* address = nullptr;
  SourcePlace place{};
  seen_from<GetReport>(runtime, "__ubsan_get_current_report_data")(&kind, &message, &place.file, &place.line,
                                                                   &place.column, &address);
  std::string text = without_addresses(message);
  if (!text.empty()) text.front() = static_cast<char>(std::tolower(text.front()));
  complain_of(text, place);
  has_reported = true;
  seen_from<void(void*)>(runtime, "__sanitizer_set_report_fd")(descriptor_for_reports());
  if (has_sanitizer_runtime()) catch_sanitizer_reports();  // the first report has reset that
}

enum class MayReturn : bool { no, yes };

void on_failed_check(Check& check, MayReturn may_return, const void* caller, const Word* data,
                     std::array<Word, 3> values) {
  const std::string_view name = std::string_view{check.handler}.substr(kHandlerPrefix.size());
  std::array<Word, kMostWords> copy{};
  for (std::size_t i = 0; i < check.words; ++i) copy.at(i) = data[i];
  const bool has_place_apart = name.ends_with("_return_v1");
  SourcePlace place = *std::bit_cast<const SourcePlace*>(has_place_apart ? values[0] : std::bit_cast<Word>(data));
  if (has_place_apart) values[0] = std::bit_cast<Word>(&place);

  if (check.of_runtime == nullptr) check.of_runtime = seen_from<CheckHandler>(caller, check.handler);
  if (check.of_runtime == nullptr && check.may_find_nothing) return;
  if (check.of_runtime == nullptr)
    end_call_for(std::string{name} + " (link with -shared-libsan for its values)", place);

  has_reported = false;
  check.of_runtime.load()(copy.data(), values[0], values[1], values[2]);
  if (has_reported) {
    [[maybe_unused]] const int failed = ftruncate(sanitizer_output(), 0);
    abandon_call(ShowPlace::no);
  }
  if (may_return == MayReturn::no && !check.may_find_nothing) end_call_for(std::string{name}, place);  // suppressed
}

}  // namespace
}  // namespace tools

// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming)
#define UBSAN_HANDLER(symbol, name, words, may_find_nothing, may_return)                                \
  [[gnu::used]] void symbol(const tools::Word* data, tools::Word a, tools::Word b, tools::Word c) {     \
    static tools::Check check{"__ubsan_handle_" #name, words, may_find_nothing};                        \
    on_failed_check(check, tools::MayReturn::may_return, __builtin_return_address(0), data, {a, b, c}); \
  }
#define UBSAN_CHECK(name, words, may_find_nothing)                         \
  UBSAN_HANDLER(__ubsan_handle_##name, name, words, may_find_nothing, yes) \
  UBSAN_HANDLER(__ubsan_handle_##name##_abort, name, words, may_find_nothing, no)

extern "C" {

[[gnu::used]] void __ubsan_on_report() {
  tools::on_runtime_report(__builtin_return_address(0));
}

UBSAN_CHECK(add_overflow, 3, false)
UBSAN_CHECK(alignment_assumption, 5, false)
UBSAN_CHECK(divrem_overflow, 3, false)
UBSAN_CHECK(dynamic_type_cache_miss, 5, true)
UBSAN_CHECK(float_cast_overflow, 4, false)
UBSAN_CHECK(function_type_mismatch, 3, false)
UBSAN_CHECK(function_type_mismatch_v1, 3, true)
UBSAN_CHECK(implicit_conversion, 5, false)
UBSAN_CHECK(invalid_builtin, 3, false)
UBSAN_CHECK(load_invalid_value, 3, false)
UBSAN_CHECK(mul_overflow, 3, false)
UBSAN_CHECK(negate_overflow, 3, false)
UBSAN_CHECK(nonnull_arg, 5, false)
UBSAN_CHECK(nonnull_return_v1, 2, false)
UBSAN_CHECK(nullability_arg, 5, false)
UBSAN_CHECK(nullability_return_v1, 2, false)
UBSAN_CHECK(out_of_bounds, 4, false)
UBSAN_CHECK(pointer_overflow, 2, false)
UBSAN_CHECK(shift_out_of_bounds, 4, false)
UBSAN_CHECK(sub_overflow, 3, false)
UBSAN_CHECK(type_mismatch_v1, 4, false)
UBSAN_CHECK(vla_bound_not_positive, 3, false)

// For these two, the runtime would end the process.
[[gnu::used]] void __ubsan_handle_builtin_unreachable(const tools::SourcePlace* place) {
  tools::end_call_for("it has come to a place that is marked as unreachable", *place);
}
[[gnu::used]] void __ubsan_handle_missing_return(const tools::SourcePlace* place) {
  tools::end_call_for("a function ends without returning a value", *place);
}

}  // extern "C"
// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)

#undef UBSAN_CHECK
#undef UBSAN_HANDLER

#endif
