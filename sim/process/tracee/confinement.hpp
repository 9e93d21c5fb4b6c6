// What the real kernel allows a server, whoever starts it. These run between fork and exec, and do not allocate.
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
// With Landlock (Linux 5.19), nothing else can be written, should the host miss a path. REQUIRES: no_new_privs.
void restrict_writes(const std::vector<std::string>& directories);

}  // namespace tools::program
