// Which files a call names, on the real machine.
#pragma once

#include <sys/syscall.h>

#include <string>

#include "sim/kernel/state/calls.hpp"

namespace tools::program {

// Which arguments name a file: a descriptor, a path, or a path that counts from a descriptor.
struct Named {
  int descriptor = -1, path = -1;
};
constexpr Named kByDescriptor{0, -1}, kByPath{-1, 0};

// Where Java shows its own state, and looks for the processes of others; it does without if it cannot. The name of
// the user follows.
constexpr std::string_view kJavaCountersPrefix = "/tmp/hsperfdata_";

Named named_at(const Call& call, int path);
// By the roles of the call's row; kByDescriptor if it has no path.
Named first_named(const Call& call);
Named last_named(const Call& call);
int open_flags(const Call& call);  // 0 if it opens nothing

std::string start_of(const Call& call, Named named);  // from where a relative path counts
std::string real_path(const OpenFile& open);
// The whole path of the file, without "." and "..". Also makes the argument one that the kernel understands.
std::string resolve(const Call& call, Named named);
// Only the latter, for a program without a FileView.
void translate_ids(const Call& call, int argument, const std::string& given);
// For paths below /proc: the program knows its processes and threads by other ids than the kernel does.
std::string with_real_ids(const Call& call, const std::string& path);
std::string proc_link(const Call& call, const std::string& name);  // where /proc/self/NAME leads

void note_file(const Call& call, const std::string& path);  // see FileTimes::note()
// For a call that changes the file whose descriptor is its first argument.
Outcome change_file(const Call& call);

// When stat() or a relative has succeeded, `change` gets its result: a `struct stat` or a `struct statx`.
void change_status(const Call& call, const auto& change) {
  after_call(call, [call, change](long failed) {
    const Address at = call.argument(call.roles().find(Role::status));
    const auto rewrite = [&](auto status) {
      change(status);
      write_value(call.thread.id, at, status);
    };
    if (failed != 0) return;
    if (call.which() == SYS_statx) return rewrite(read_value<struct statx>(call.thread.id, at));
    rewrite(read_value<struct stat>(call.thread.id, at));
  });
}

}  // namespace tools::program
