// Starts a program so that the host can stop it at system calls.
#pragma once

#include <linux/filter.h>
#include <sys/types.h>

#include <filesystem>
#include <span>
#include <string>
#include <vector>

namespace tools::program {

// Erlang's schedulers spin before they sleep, which gains nothing where threads run one at a time.
constexpr const char* kErlangFlags = "+sbwt none +sbwtdcpu none +sbwtdio none";

struct LaunchOptions {
  std::vector<std::string> command;
  std::filesystem::path folder;
  int input = 0, output = 0, log = 0;  // descriptors of the host for stdin, stdout and stderr
  std::span<const sock_filter> filter;
  std::vector<std::string> environment{};  // see ProgramOptions
  std::string executable{};                // likewise
  std::vector<std::string> writable{};     // likewise
};

// Returns the process, which leads a group of its own. It has just called exec, and has run no instruction of the
// program. Throws ProgramError.
pid_t launch(const LaunchOptions& options);

std::vector<std::string> make_environment();  // of a program that has none of its own

// As fork(), but the child has only the descriptors 0, 1 and 2. Other threads of the host hold files of their programs
// for a moment; with a copy of those in the child, a program's close() would take effect at a random time.
pid_t fork_without_files();

// Its whole path, as a shell with this PATH finds it; null: the usual one. Throws ProgramError.
std::string find_program(const std::string& name, const char* path);
// With the PATH of this process.
bool is_on_path(const std::string& name);

// Its file system is mounted with noexec.
bool is_on_noexec(const std::string& path);
constexpr const char* kNoexecAdvice =
    "TMPDIR does not allow programs (it is mounted with noexec); set it to a directory that does";

}  // namespace tools::program
