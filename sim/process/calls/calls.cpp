#include "sim/process/calls/calls.hpp"

#include <sys/syscall.h>
#include <sys/uio.h>

#include <algorithm>
#include <cerrno>

#include "sim/process/tracee/open_files.hpp"

namespace tools::program {
namespace {

constexpr std::size_t kHighestCall = 512;
constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kCentury = 100LL * 365 * 86'400;  // seconds

// A new descriptor has the lowest free number, so this leaves the host most of them.
bool can_spare(const Descriptor& file) {
  return static_cast<rlim_t>(file.get()) < allow_many_files().rlim_max / 8;
}

}  // namespace

Outcome refuse(const Call&) {
  return Answer{-ENOSYS};
}

Outcome end_in_vain(const Call& call, Wait wait) {
  VirtualClock& clock = call.machine.clock;
  const core::Duration time = call.machine.idle.after_poll();
  wait.until = clock.now() + time;
  if (!clock.allows(time)) return wait;
  clock.spend(time);
  if (wait.on_timeout) wait.on_timeout();
  if (wait.at_end == Resume::make_call) return MakeCall{};
  return Answer{wait.answer};
}

CallTable::CallTable(const std::vector<CallLayer*>& layers) : handlers_(kHighestCall), layers_(kHighestCall) {
  for (const auto& part : {time_calls(), timer_calls(), file_calls(), path_calls(), lookup_calls(), futex_calls(),
                           process_calls(), machine_calls()})
    for (const CallHandler& one : part) handlers_.at(static_cast<std::size_t>(one.number)) = one;
  for (CallLayer* const layer : layers)
    for (const long number : layer->numbers()) {
      const auto index = static_cast<std::size_t>(number);
      layers_.at(index).push_back(layer);
      if (handlers_[index].handle == nullptr)
        handlers_[index] = {number, [](const Call&) -> Outcome { return MakeCall{}; }, layer->takes_time()};
    }
}

Outcome CallTable::handle(const Call& call) const {
  const CallHandler* const handler = find(call.thread.call.orig_rax);
  if (handler == nullptr) return MakeCall{};
  for (CallLayer* const layer : layers_[call.thread.call.orig_rax])
    if (std::optional<Outcome> outcome = layer->on_call(call)) return std::move(*outcome);
  return handler->handle(call);
}

const CallHandler* CallTable::find(std::uint64_t number) const {
  return number < handlers_.size() && handlers_[number].handle != nullptr ? &handlers_[number] : nullptr;
}

std::vector<long> CallTable::numbers() const {
  std::vector<long> all;
  for (const CallHandler& one : handlers_)
    if (one.handle != nullptr && (std::ranges::count(lookup_calls(), one.number, &CallHandler::number) == 0 ||
                                  !layers_[static_cast<std::size_t>(one.number)].empty()))
      all.push_back(one.number);
  return all;
}

core::Duration read_duration(pid_t thread, Address from) {
  if (from == 0) return core::Duration::forever();
  const auto [seconds, rest] = read_value<std::array<std::int64_t, 2>>(thread, from);
  return seconds > kCentury ? core::Duration::forever() : core::Duration{seconds * kSecond + rest};
}

void write_duration(pid_t thread, Address to, core::Duration value) {
  write_value(thread, to, std::array<std::int64_t, 2>{value.ns / kSecond, value.ns % kSecond});
}

core::Instant after(core::Instant now, core::Duration time) {
  return time >= core::Duration::forever() ? core::Instant::never() : now + time;
}

Descriptor copy_file(const Process& process, int number) {
  return Descriptor(static_cast<int>(syscall(SYS_pidfd_getfd, process.handle.get(), number, 0)));
}

SharedFile file_at(Process& process, int number) {
  if (const auto kept = process.files.find(number); kept != process.files.end()) return kept->second;
  const auto open = std::make_shared<OpenFile>(OpenFile{copy_file(process, number)});
  if (!open->file || fstat(open->file.get(), &open->about) != 0) return *open = {}, open;
  const bool changes = S_ISREG(open->about.st_mode) || S_ISDIR(open->about.st_mode);
  if (process.lookups_seen && !changes && can_spare(open->file)) process.files[number] = open;
  return open;
}

Outcome close_files(const Call& call, unsigned first, unsigned last) {
  std::erase_if(call.process().files, [&](const auto& kept) {
    return first <= static_cast<unsigned>(kept.first) && static_cast<unsigned>(kept.first) <= last;
  });
  call.machine.files_closed = true;
  return MakeCall{};
}

const OpenFile& file_of(const Call& call) {
  if (!call.thread.file) call.thread.file = file_at(call.process(), call.number(0));
  return *call.thread.file;
}

void after_call(const Call& call, std::function<void(long result)> step) {
  call.thread.on_return = [first = std::move(call.thread.on_return), second = std::move(step)](long result) {
    if (first) first(result);
    second(result);
  };
}

long make_now(const Call& call) {
  write_registers(call.thread.id, call.thread.call);
  return run_to_call_end(call.thread.id) ? static_cast<long>(read_registers(call.thread.id).rax) : -ESRCH;
}

std::vector<MemoryPart> memory_of(const Call& call) {
  constexpr std::array<long, 6> kInParts = {SYS_readv, SYS_writev, SYS_preadv, SYS_preadv2, SYS_pwritev, SYS_pwritev2};
  if (std::ranges::find(kInParts, call.which()) == kInParts.end()) return {{call.argument(1), call.argument(2)}};
  return read_parts(call.thread.id, call.argument(1), call.argument(2));
}

std::vector<MemoryPart> read_parts(pid_t thread, Address list, std::size_t count) {
  static_assert(sizeof(MemoryPart) == sizeof(iovec));
  std::vector<MemoryPart> parts(std::min<std::size_t>(count, UIO_MAXIOV));
  read_memory(thread, list, parts.data(), parts.size() * sizeof(iovec));
  return parts;
}

std::size_t size_of(const std::vector<MemoryPart>& parts) {
  std::size_t size = 0;
  for (const MemoryPart& part : parts) size += std::min<std::size_t>(part.size, INT32_MAX);
  return size;
}

}  // namespace tools::program
