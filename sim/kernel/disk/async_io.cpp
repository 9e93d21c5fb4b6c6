#include "sim/kernel/disk/async_io.hpp"

#include <linux/aio_abi.h>
#include <sys/eventfd.h>

#include "sim/kernel/disk/disk_layer.hpp"
#include "sim/kernel/disk/write_errors.hpp"

namespace tools::program {
namespace {

std::deque<std::string>* completions_of(const Call& call) {
  const auto found = call.process().async_contexts.find(call.argument(0));
  return found == call.process().async_contexts.end() ? nullptr : &found->second;
}

bool is_write(const iocb& request) {
  return request.aio_lio_opcode == IOCB_CMD_PWRITE || request.aio_lio_opcode == IOCB_CMD_PWRITEV;
}

bool is_sync(const iocb& request) {
  return request.aio_lio_opcode == IOCB_CMD_FSYNC || request.aio_lio_opcode == IOCB_CMD_FDSYNC;
}

bool ends_with_sync(const iocb& write, const OpenFile& open) {
  return (write.aio_rw_flags & (RWF_DSYNC | RWF_SYNC)) != 0 || (fcntl(open.file.get(), F_GETFL) & O_DSYNC) != 0;
}

long read_or_write(const Call& call, const iocb& request, const OpenFile& open, SyncWait& sync) {
  constexpr std::size_t kMostBytes = 1 << 30;
  const std::vector<MemoryPart> parts = request.aio_lio_opcode >= IOCB_CMD_PREADV
                                            ? read_parts(call.thread.id, request.aio_buf, request.aio_nbytes)
                                            : std::vector<MemoryPart>{{request.aio_buf, request.aio_nbytes}};
  std::string bytes(std::min(size_of(parts), kMostBytes), '\0');
  const Watchers::Hidden hidden{call.machine.file_times->watchers(), IN_OPEN | IN_CLOSE};
  const Descriptor buffered = reopen(open.file, fcntl(open.file.get(), F_GETFL) & (O_ACCMODE | O_APPEND));
  if (!is_write(request)) {
    const long count = pread(buffered.get(), bytes.data(), bytes.size(), request.aio_offset);
    if (count < 0) return -errno;
    return scatter(call, parts, {bytes.data(), static_cast<std::size_t>(count)}) ? count : -EFAULT;
  }
  if (!gather(call, parts, bytes)) return -EFAULT;
  const off_t offset = (request.aio_rw_flags & RWF_APPEND) != 0 ? open.about.st_size : request.aio_offset;
  note_file(call, real_path(open));
  if (DiskLayer* const disk = call.layers().disk) {
    const ByteRange range = DiskLayer::range_of_write(open, offset, bytes.size());
    if (!disk->before_write(call, open, range)) return -ENOSPC;
    if (ends_with_sync(request, open)) disk->add_to_sync(sync, open, range, true);
  }
  return result_in_host(pwrite(buffered.get(), bytes.data(), bytes.size(), offset)).value;
}

void complete(Machine& machine, AsyncRequest& request) {
  DiskLayer* const disk = machine.layers.disk;
  if (!request.sync.parts.empty()) {
    const bool synced = disk->finish_sync(machine, request.sync);
    if (take_write_error(request.file->file) || !synced) request.completion.res = -EIO;
    if (is_sync(request.asked) && disk->records().wants_calls())
      disk->records().on_call("sync", request.sync.parts.front().path);
  }
  auto& contexts = request.process->async_contexts;
  if (const auto context = contexts.find(request.context); context != contexts.end())
    context->second.push_back(bytes_of(request.completion));
  if (request.counter) eventfd_write(request.counter->file.get(), 1);
  ++machine.changes;
}

void give_to_disk(Machine& machine, AsyncRequest request) {
  const std::optional<core::Duration> latency = machine.layers.disk->start_sync(request.sync);
  request.begun = latency.has_value();
  machine.async_requests.emplace(machine.clock.now() + latency.value_or(DiskLayer::kLookAgain), std::move(request));
}

// Requests for one file share the host's descriptor, so that a long queue does not use them up.
SharedFile shared_file(const Machine& machine, const AsyncRequest& request) {
  for (const auto& [due, other] : machine.async_requests)
    if (other.process == request.process && other.asked.aio_fildes == request.asked.aio_fildes &&
        key_of(other.file->about) == key_of(request.file->about))
      return other.file;
  return request.file;
}

// Returns 0 or -errno.
long submit(const Call& call, Address at) {
  constexpr std::size_t kMostRequests = 65'536;  // fs.aio-max-nr
  if (call.machine.async_requests.size() == kMostRequests) return -EAGAIN;
  const auto asked = read_value<iocb>(call.thread.id, at);
  const SharedFile open = file_at(call, static_cast<int>(asked.aio_fildes));
  if (!open->file) return -EBADF;
  const bool reads = asked.aio_lio_opcode == IOCB_CMD_PREAD || asked.aio_lio_opcode == IOCB_CMD_PREADV;
  const int wrong_mode = reads ? O_WRONLY : O_RDONLY;
  if ((reads || is_write(asked)) && (fcntl(open->file.get(), F_GETFL) & O_ACCMODE) == wrong_mode) return -EBADF;
  const bool fits = S_ISREG(open->about.st_mode) || (S_ISDIR(open->about.st_mode) && is_sync(asked));
  if (!fits || !(reads || is_write(asked) || is_sync(asked))) {
    call.program().refused.insert(call.thread.row->name);
    return -EINVAL;
  }
  AsyncRequest request{&call.process(), call.argument(0), asked, {asked.aio_data, at, 0, 0}, open};
  if ((asked.aio_flags & IOCB_FLAG_RESFD) != 0) {
    request.counter = file_at(call, static_cast<int>(asked.aio_resfd));
    if (!request.counter->file) return -EBADF;
    if (real_path(*request.counter) != "anon_inode:[eventfd]") return -EINVAL;
  }
  DiskLayer* const disk = call.layers().disk;
  if (!is_sync(asked))
    request.completion.res = read_or_write(call, asked, *open, request.sync);
  else if (disk != nullptr)
    disk->add_to_sync(request.sync, *open, {}, asked.aio_lio_opcode == IOCB_CMD_FDSYNC);
  if (reads || disk == nullptr || (request.sync.parts.empty() && !disk->has(*open))) {
    complete(call.machine, request);
  } else {
    request.file = shared_file(call.machine, request);
    give_to_disk(call.machine, std::move(request));
  }
  return 0;
}

}  // namespace

// Libraries look for a ring at the context's address. They find zeros, and make the system call.
Outcome create_context(const Call& call) {
  constexpr std::size_t kMost = 1024;
  auto& contexts = call.process().async_contexts;
  if (call.number(0) <= 0) return Answer{-EINVAL};
  if (contexts.size() == kMost) return Answer{-EAGAIN};
  Address context = VirtualClock::zeros();
  while (!contexts.try_emplace(context).second) ++context;
  return answer_with(call, 1, context);
}

Outcome destroy_context(const Call& call) {
  for (const auto& [due, request] : call.machine.async_requests)
    if (request.process == &call.process() && request.context == call.argument(0))
      return Wait{.what = RetryWait{"the disk"}, .when_ready = Resume::handle_again, .interruptible = false};
  return Answer{call.process().async_contexts.erase(call.argument(0)) == 1 ? 0 : -EINVAL};
}

Outcome submit_requests(const Call& call) {
  if (completions_of(call) == nullptr) return Answer{-EINVAL};
  long count = 0;
  for (Address at = call.argument(2); count < call.number(1); at += sizeof(Address)) {
    const long failed = submit(call, read_value<Address>(call.thread.id, at));
    if (failed != 0 && count == 0) return Answer{failed};
    if (failed != 0) break;
    ++count;
  }
  return Answer{count};
}

Outcome take_completions(const Call& call) {
  auto* const completions = completions_of(call);
  if (completions == nullptr || call.number(1) < 0 || call.number(2) < call.number(1)) return Answer{-EINVAL};
  const core::Instant until = after(call.thread.began, read_duration(call.thread.id, call.argument(4)));
  if (std::ssize(*completions) < call.number(1) && call.machine.clock.now() < until)
    return Wait{.what = RetryWait{"completions"},
                .until = until,
                .at_end = Resume::handle_again,
                .when_ready = Resume::handle_again};
  const long count = std::min<long>(std::ssize(*completions), call.number(2));
  std::string bytes;
  for (long i = 0; i < count; ++i) {
    bytes += completions->front();
    completions->pop_front();
  }
  return Answer{write_memory(call.thread.id, call.argument(3), bytes.data(), bytes.size()) ? count : -EFAULT};
}

Outcome cancel_request(const Call& /*call*/) {
  return Answer{-EINVAL};  // as for any request on a file
}

bool complete_due_request(Machine& machine) {
  auto& requests = machine.async_requests;
  if (requests.empty() || requests.begin()->first > machine.clock.now()) return false;
  AsyncRequest request = std::move(requests.extract(requests.begin()).mapped());
  if (request.begun)
    complete(machine, request);
  else
    give_to_disk(machine, std::move(request));
  return true;
}

}  // namespace tools::program
