#include "tools/programs/hosted/unsimulated_imports.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "tools/programs/hosted/image_imports.hpp"

namespace tools {
namespace {

// clang-format off
constexpr auto kFunctions = std::to_array<std::string_view>({
    "pthread_create", "thrd_create",
    "getpid", "gettid", "getppid", "gethostname", "getrusage", "times", "sysinfo", "syscall",
    "sleep", "usleep", "nanosleep", "clock_nanosleep", "thrd_sleep", "timer_create", "timerfd_create", "setitimer",
    "socket", "getaddrinfo", "fopen", "fopen64", "opendir",
    "RAND_bytes", "RAND_priv_bytes", "randombytes_buf", "uuid_generate", "uuid_generate_random", "uuid_generate_time"});

// A part of a mangled name, and what it belongs to.
constexpr auto kClasses = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"St6thread15_M_start_thread", "std::thread"},
    {"St13basic_filebufIcSt11char_traitsIcEE4open", "std::fstream"},
    {"fstreamIcSt11char_traitsIcEE", "std::fstream"},
    {"St3__113random_device", "std::random_device of libc++"}});
// clang-format on

constexpr std::array kDevices{"/dev/urandom", "/dev/random"};

}  // namespace

std::set<std::string> unsimulated_imports(const std::string& image) {
  std::set<std::string> names;
  for (const std::string& symbol : imports_of(image)) {
    if (std::ranges::count(kFunctions, symbol) > 0) names.insert(symbol);
    for (const auto& [part, name] : kClasses)
      if (symbol.find(part) != std::string::npos) names.emplace(name);
  }
  for (const char* device : kDevices)
    if (image.find(device) != std::string::npos) names.emplace(device);
  return names;
}

}  // namespace tools
