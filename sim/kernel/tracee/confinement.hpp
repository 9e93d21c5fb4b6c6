// What the real kernel allows a server or a graded submission, whoever starts it. These may run between fork and exec,
// so they do not allocate.
#pragma once

#include <sys/resource.h>

#include <string>
#include <vector>

namespace tools::program {

// What a server is told at its start.
rlimit usual_limit(int resource);
// Sets the real limit of a process (0: this one) as far as the caller's allows. Some limits are only told.
void enforce_limit(pid_t process, int resource, rlim_t value);

// Root keeps only its access to files. REQUIRES: no_new_privs.
void drop_capabilities();

// Linux has it from 5.19 on, unless it is turned off or its calls are filtered.
bool has_landlock();
// With Landlock, nothing else can be written, should the host miss a path. REQUIRES: no_new_privs.
void restrict_writes(const std::vector<std::string>& directories);
// For good: this thread, and the processes that it starts, write only below `writable`, and read files only there and
// below `readable`. They can still list names, and change modes and times. From Linux 6.12 on they signal only each
// other. False: it has failed, and errno says why. REQUIRES: has_landlock().
[[nodiscard]] bool confine_thread(const std::vector<std::string>& writable, const std::vector<std::string>& readable);

}  // namespace tools::program
