// Nodes that are built with AddressSanitizer. Its report ends only the call that has caused it, so that the failure can
// be shrunk like any other. For UndefinedBehaviorSanitizer, see undefined_behaviour.cpp.
#pragma once

#include <string>
#include <string_view>

namespace tools {

constexpr std::string_view kClangFlags =
    "-shared-libsan -Wl,-rpath,$(dirname $(clang++ -print-file-name=libclang_rt.asan-x86_64.so))";

bool has_sanitizer_runtime();

// The runtime must be loaded before the C library. So this starts the present command anew. Throws BadInput.
[[noreturn]] void restart_with_sanitizer(const std::string& runtime);

// After each load of an object, which may reset the runtime. REQUIRES: has_sanitizer_runtime().
void catch_sanitizer_reports();

// A copy of sanitizer_output(), as __sanitizer_set_report_fd() takes it.
void* descriptor_for_reports();

}  // namespace tools
