#include "tools/live/emulator/shared_memory_log.hpp"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <memory>
#include <new>
#include <system_error>

#include "core/base/check.hpp"
#include "net/port/clock.hpp"

namespace tools {
namespace {

using Count = std::atomic<std::uint64_t>;
using Length = std::uint32_t;

constexpr std::int64_t kNotPending = INT64_MAX;
constexpr useconds_t kPauseUs = 500;  // between two looks at a full ring
constexpr useconds_t kHoldPauseUs = 100;

static_assert(Count::is_always_lock_free, "shared between processes");

}  // namespace

struct alignas(64) SharedMemoryLog::Ring {
  Count written{0}, read{0};  // bytes since the start of the run
  std::atomic<std::int64_t> pending{kNotPending};
  std::array<char, kRingBytes> bytes;

  void copy_in(std::uint64_t at, const char* from, std::size_t size) {
    for (std::size_t done = 0; done < size;) {
      const std::size_t place = (at + done) % kRingBytes, part = std::min(size - done, kRingBytes - place);
      std::memcpy(bytes.data() + place, from + done, part);
      done += part;
    }
  }
  void copy_out(std::uint64_t at, char* to, std::size_t size) const {
    for (std::size_t done = 0; done < size;) {
      const std::size_t place = (at + done) % kRingBytes, part = std::min(size - done, kRingBytes - place);
      std::memcpy(to + done, bytes.data() + place, part);
      done += part;
    }
  }
};

// The start of the shared memory. The rings follow it, one for each member, then the changes, then a count for each
// fault, then the origin and the number of each single event.
struct alignas(64) SharedMemoryLog::Shared {
  std::atomic<std::int64_t> origin{0};
  std::atomic<std::int64_t> held{0}, released{0};  // run times
  Count changes{0};                                // bytes written
};

SharedMemoryLog::SharedMemoryLog(std::size_t members, std::size_t faults, std::size_t events)
    : members_{members},
      faults_{faults},
      size_{sizeof(Shared) + members * sizeof(Ring) + kChangesBytes + (faults + 2 * events) * sizeof(Count)} {
  void* memory = mmap(nullptr, size_, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED)
    throw std::system_error(errno, std::generic_category(), "cannot allocate the shared memory of the live run");
  shared_ = new (memory) Shared;
  for (std::size_t i = 0; i < members; ++i)
    new (reinterpret_cast<Ring*>(shared_ + 1) + i) Ring;  // the memory of its buffer is not touched yet
  std::uninitialized_value_construct_n(counts(), faults + 2 * events);
}

SharedMemoryLog::~SharedMemoryLog() {
  munmap(shared_, size_);
}

Count* SharedMemoryLog::counts() const {
  return reinterpret_cast<Count*>(changes() + kChangesBytes);
}

void SharedMemoryLog::set_id_of(std::size_t event, core::EventId id) {
  counts()[faults_ + 2 * event] = id.origin;
  counts()[faults_ + 2 * event + 1] = id.number;
}

core::EventId SharedMemoryLog::id_of(std::size_t event) const {
  const std::uint64_t number = counts()[faults_ + 2 * event + 1];
  return {counts()[faults_ + 2 * event], number};
}

SharedMemoryLog::Ring& SharedMemoryLog::ring(core::Member member) const {
  return reinterpret_cast<Ring*>(shared_ + 1)[member];
}

char* SharedMemoryLog::changes() const {
  return reinterpret_cast<char*>(reinterpret_cast<Ring*>(shared_ + 1) + members_);
}

void SharedMemoryLog::set_origin(core::Instant origin) {
  shared_->origin = origin.ns;
}

core::Instant SharedMemoryLog::origin() const {
  return {shared_->origin};
}

core::Instant SharedMemoryLog::now() const {
  return core::Instant{} + (net::machine_time() - origin());
}

core::Instant SharedMemoryLog::begin_record(core::Member member) {
  ring(member).pending = now().ns - 1;
  return now();  // not the value above: the reader may have checked `pending` in between
}

void SharedMemoryLog::write_record(core::Member member, std::string_view record) {
  Ring& to = ring(member);
  const auto length = static_cast<Length>(record.size());
  core::check(record.size() + sizeof length <= kRingBytes, "a record fits into the ring");
  const std::uint64_t at = to.written;
  while (at + sizeof length + record.size() - to.read > kRingBytes) usleep(kPauseUs);
  to.copy_in(at, reinterpret_cast<const char*>(&length), sizeof length);
  to.copy_in(at + sizeof length, record.data(), record.size());
  to.written = at + sizeof length + record.size();
}

core::Instant SharedMemoryLog::complete_until(std::span<const core::Member> members) const {
  core::Instant until = now();
  for (const core::Member member : members) until.ns = std::min(until.ns, ring(member).pending.load());
  return until;
}

bool SharedMemoryLog::read_record(core::Member member, std::string& record) {
  Ring& from = ring(member);
  const std::uint64_t at = from.read;
  if (from.written == at) return false;
  Length length = 0;
  from.copy_out(at, reinterpret_cast<char*>(&length), sizeof length);
  record.resize(length);
  from.copy_out(at + sizeof length, record.data(), length);
  from.read = at + sizeof length + length;
  return true;
}

void SharedMemoryLog::end_record(core::Member member) {
  ring(member).pending = kNotPending;
}

std::uint64_t SharedMemoryLog::count_for(std::size_t fault) {
  return ++counts()[fault];
}

void SharedMemoryLog::hold() {
  std::int64_t held = shared_->held;
  while (!shared_->held.compare_exchange_weak(held, now().ns)) {  // a plain store could undo a later hold
  }
}

void SharedMemoryLog::wait_for_release() const {
  while (shared_->released < shared_->held) usleep(kHoldPauseUs);
}

void SharedMemoryLog::release(core::Instant until) {
  shared_->released = until.ns;
}

void SharedMemoryLog::write_change(std::string_view change) {
  const auto length = static_cast<Length>(change.size());
  const std::uint64_t at = shared_->changes;
  core::check(at + sizeof length + change.size() <= kChangesBytes,
              "there is room for another change of the environment");
  std::memcpy(changes() + at, &length, sizeof length);
  std::memcpy(changes() + at + sizeof length, change.data(), change.size());
  shared_->changes = at + sizeof length + change.size();
}

std::string_view SharedMemoryLog::read_change(std::size_t& position) const {
  if (shared_->changes == position) return {};
  Length length = 0;
  std::memcpy(&length, changes() + position, sizeof length);
  const std::string_view change(changes() + position + sizeof length, length);
  position += sizeof length + length;
  return change;
}

}  // namespace tools
