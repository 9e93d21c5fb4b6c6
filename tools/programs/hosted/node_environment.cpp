#include "tools/programs/hosted/node_environment.hpp"

#include <sys/random.h>
#include <sys/time.h>

#include <cstdlib>
#include <ctime>
#include <span>
#include <utility>

#include "tools/programs/hosted/hidden_functions.hpp"

namespace tools {
namespace {

[[gnu::tls_model("initial-exec")]] thread_local NodeEnvironment* present = nullptr;

constexpr std::int64_t kSecondInNs = core::Duration::s(1).ns;
constexpr std::int64_t kMicrosecondInNs = core::Duration::us(1).ns;

// All other clocks, those of CPU time too, count like the monotonic one.
timespec read_clock(clockid_t clock) {
  const bool tells_date = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
  const std::int64_t ns = present->now.ns + (tells_date ? present->date_ahead.ns : 0);
  present->has_read_clock = true;
  return {ns / kSecondInNs, ns % kSecondInNs};
}

// Real nodes do not start in the same instant, so srand(time(nullptr)) must not give them all the same numbers.
void set_seed(std::uint64_t seed) {
  present->seeded = core::Rng{present->has_read_clock ? seed ^ present->seed : seed};
}

int next_below_2_to_31() {
  return static_cast<int>(present->seeded.below(1U << 31));
}

std::uint32_t next_entropy() {
  return static_cast<std::uint32_t>(present->entropy.next());
}

void fill_with_entropy(void* buffer, std::size_t size) {
  for (unsigned char& byte : std::span{static_cast<unsigned char*>(buffer), size})
    byte = static_cast<unsigned char>(next_entropy());
}

}  // namespace

InEnvironment::InEnvironment(NodeEnvironment& environment) : outer_{std::exchange(present, &environment)} {
  environment.has_read_clock = false;
}

InEnvironment::~InEnvironment() {
  present = outer_;
}

}  // namespace tools

using tools::hidden_by;
using tools::present;

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name)
extern "C" {

// --- Clocks. Those of std::chrono call clock_gettime().

[[gnu::used]] int clock_gettime(clockid_t clock, timespec* time) noexcept {
  if (present == nullptr) return hidden_by<clock_gettime>("clock_gettime")(clock, time);
  *time = tools::read_clock(clock);
  return 0;
}

[[gnu::used]] int timespec_get(timespec* time, int base) noexcept {
  if (present == nullptr) return hidden_by<timespec_get>("timespec_get")(time, base);
  *time = tools::read_clock(base == TIME_UTC ? CLOCK_REALTIME : CLOCK_MONOTONIC);
  return base;
}

[[gnu::used]] int gettimeofday(timeval* time, void* zone) noexcept {
  if (present == nullptr) return hidden_by<gettimeofday>("gettimeofday")(time, zone);
  const timespec now = tools::read_clock(CLOCK_REALTIME);
  *time = {now.tv_sec, now.tv_nsec / tools::kMicrosecondInNs};
  if (zone != nullptr) *static_cast<struct timezone*>(zone) = {};
  return 0;
}

[[gnu::used]] time_t time(time_t* copy) noexcept {
  if (present == nullptr) return hidden_by<time>("time")(copy);
  const time_t now = tools::read_clock(CLOCK_REALTIME).tv_sec;
  if (copy != nullptr) *copy = now;
  return now;
}

[[gnu::used]] clock_t clock() noexcept {
  if (present == nullptr) return hidden_by<clock>("clock")();
  const timespec now = tools::read_clock(CLOCK_PROCESS_CPUTIME_ID);
  return (now.tv_sec * CLOCKS_PER_SEC) + (now.tv_nsec / tools::kMicrosecondInNs);
}

// --- Random numbers with a seed. All draw from one generator.

[[gnu::used]] void srand(unsigned seed) noexcept {
  present == nullptr ? hidden_by<srand>("srand")(seed) : tools::set_seed(seed);
}

[[gnu::used]] void srandom(unsigned seed) noexcept {
  present == nullptr ? hidden_by<srandom>("srandom")(seed) : tools::set_seed(seed);
}

[[gnu::used]] void srand48(long seed) noexcept {
  present == nullptr ? hidden_by<srand48>("srand48")(seed) : tools::set_seed(static_cast<std::uint64_t>(seed));
}

[[gnu::used]] int rand() noexcept {
  return present == nullptr ? hidden_by<rand>("rand")() : tools::next_below_2_to_31();
}

[[gnu::used]] long random() noexcept {
  return present == nullptr ? hidden_by<random>("random")() : tools::next_below_2_to_31();
}

[[gnu::used]] long lrand48() noexcept {
  return present == nullptr ? hidden_by<lrand48>("lrand48")() : tools::next_below_2_to_31();
}

[[gnu::used]] long mrand48() noexcept {
  return present == nullptr ? hidden_by<mrand48>("mrand48")() : static_cast<std::int32_t>(present->seeded.next());
}

[[gnu::used]] double drand48() noexcept {
  constexpr std::uint64_t kSteps = std::uint64_t{1} << 48;
  if (present == nullptr) return hidden_by<drand48>("drand48")();
  return static_cast<double>(present->seeded.below(kSteps)) / static_cast<double>(kSteps);
}

// --- Random numbers without a seed.

[[gnu::used]] ssize_t getrandom(void* buffer, std::size_t size, unsigned flags) {
  if (present == nullptr) return hidden_by<getrandom>("getrandom")(buffer, size, flags);
  tools::fill_with_entropy(buffer, size);
  return static_cast<ssize_t>(size);
}

[[gnu::used]] int getentropy(void* buffer, std::size_t size) {
  if (present == nullptr) return hidden_by<getentropy>("getentropy")(buffer, size);
  tools::fill_with_entropy(buffer, size);
  return 0;
}

[[gnu::used]] std::uint32_t arc4random() noexcept {
  return present == nullptr ? hidden_by<arc4random>("arc4random")() : tools::next_entropy();
}

[[gnu::used]] std::uint32_t arc4random_uniform(std::uint32_t count) noexcept {
  if (present == nullptr) return hidden_by<arc4random_uniform>("arc4random_uniform")(count);
  return count == 0 ? 0 : static_cast<std::uint32_t>(present->entropy.below(count));
}

[[gnu::used]] void arc4random_buf(void* buffer, std::size_t size) noexcept {
  if (present == nullptr) return hidden_by<arc4random_buf>("arc4random_buf")(buffer, size);
  tools::fill_with_entropy(buffer, size);
}

// The call of a std::random_device, which would ask the processor.
unsigned random_device_value(void* device) asm("_ZNSt13random_device9_M_getvalEv");
[[gnu::used]] unsigned random_device_value(void* device) {
  if (present == nullptr) return hidden_by<random_device_value>("_ZNSt13random_device9_M_getvalEv")(device);
  return tools::next_entropy();
}

}  // extern "C"
// NOLINTEND(readability-inconsistent-declaration-parameter-name)
