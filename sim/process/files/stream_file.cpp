#include "sim/process/files/stream_file.hpp"

#include "sim/process/files/descriptors.hpp"

namespace tools::program {
namespace {

// Until the file is ready; the call is made then. One that must not wait is made soon, and fails.
Outcome wait_for_file(const Call& call, short events) {
  if (file_of(call).poll(call, events) != 0) return MakeCall{};
  Wait wait{.what = FileWait{events}, .at_end = Resume::make_call};
  if (must_not_wait(call)) return end_in_vain(call, std::move(wait));
  return wait;
}

}  // namespace

Outcome StreamFile::read(const Call& call) {
  return wait_for_file(call, POLLIN);
}

Outcome StreamFile::write(const Call& call) {
  return wait_for_file(call, POLLOUT);
}

}  // namespace tools::program
