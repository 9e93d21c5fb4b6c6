#include "sim/kernel/tracee/search_path.hpp"

#include <cstdlib>
#include <filesystem>
#include <sstream>

#include "core/base/bad_input.hpp"
#include "sim/kernel/tracee/host_process.hpp"

namespace tools::program {
namespace {

// What `MANAGER prefix` prints, or "". It is asked outside the caller's directory, where the shim would run too.
std::string prefix_by(const std::string& manager) try {
  const HostPipe output;
  HostProcess process{
      {.words = {manager, "prefix"}, .files = {kDevNull, output.writer.get(), kDevNull}, .folder = "/"}};
  std::string text;
  process.collect(output, [&](std::string_view more) {
    text += more;
    return true;
  });
  return process.wait() == 0 ? text.substr(0, text.find('\n')) : "";
} catch (const BadInput&) {
  return "";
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
