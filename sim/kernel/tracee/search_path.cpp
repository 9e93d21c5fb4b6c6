#include "sim/kernel/tracee/search_path.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>

#include <array>
#include <cerrno>
#include <climits>
#include <cstdlib>
#include <filesystem>
#include <sstream>

#include "sim/kernel/tracee/descriptor.hpp"

namespace tools::program {
namespace {

// What `MANAGER prefix` prints, or "". It is asked outside the caller's directory, where the shim would run too.
std::string prefix_by(std::string manager) {
  const Descriptor output{memfd_create("prefix", MFD_CLOEXEC)};
  posix_spawn_file_actions_t files{};
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, output.get(), STDOUT_FILENO);
  posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  posix_spawn_file_actions_addchdir_np(&files, "/");
  std::string command = "prefix";
  const std::array<char*, 3> words{manager.data(), command.data(), nullptr};
  pid_t child = 0;
  int status = -1;
  if (posix_spawn(&child, manager.c_str(), &files, nullptr, words.data(), environ) == 0)
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  posix_spawn_file_actions_destroy(&files);
  std::string text(PATH_MAX, '\0');
  if (status != 0 || pread(output.get(), text.data(), text.size(), 0) <= 0) return "";
  return text.substr(0, text.find_first_of(std::string_view{"\n\0", 2}));
}

// Each directory with a colon after it. The version `system` has none of its own.
std::string behind_shims(const std::filesystem::path& directory) {
  const std::filesystem::path root = directory.parent_path();
  std::string found;
  for (const std::string name : {"pyenv", "rbenv", "nodenv"}) {
    if (directory.filename() != "shims" || !root.filename().native().ends_with(name)) continue;
    std::istringstream prefixes{prefix_by(root / "bin" / name)};
    for (std::string prefix; std::getline(prefixes, prefix, ':') && prefix.starts_with(root.native());)
      found += prefix + "/bin:";
  }
  return found;
}

std::string adopted_path;

}  // namespace

void adopt_programs_path(std::string path) {
  adopted_path = std::move(path);
}

const std::string& programs_path() {
  static const std::string kPath = [] {
    if (!adopted_path.empty()) return adopted_path;
    const char* const given = std::getenv("PATH");
    std::istringstream directories{given != nullptr && *given != '\0' ? given : "/usr/bin:/bin"};
    std::string path;
    for (std::string one; std::getline(directories, one, ':');) path += behind_shims(one) + one + ":";
    path.pop_back();
    return path;
  }();
  return kPath;
}

}  // namespace tools::program
