// A folder of its own for a test that calls the program, and what came of the call.
#pragma once

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <system_error>

namespace tests {

// Ctrl-C after a third of a second of work.
constexpr const char* kInterrupted = SOURCE_DIR "/tests/tools/interrupted";
// Likewise, but only once this shell command succeeds, however slow the machine is.
inline std::string signalled_once(const std::string& condition, const std::string& signal = "INT") {
  return "SIGNAL=" + signal + " ONCE='" + condition + "' " + kInterrupted;
}

// A directory in memory, where there is one. Syncs there are quick, whatever else keeps the machine's disk busy. With
// short timers, nodes would otherwise take their disks for slow, and leave the lead to a lower node.
inline std::filesystem::path memory_directory() {
  const std::filesystem::path memory = "/dev/shm";
  return access(memory.c_str(), W_OK | X_OK) == 0 ? memory : std::filesystem::temp_directory_path();
}

struct Folder {
  std::filesystem::path path;

  // `name` tells whose folder it is, should a killed test leave it behind.
  explicit Folder(const std::string& name,
                  const std::filesystem::path& parent = std::filesystem::temp_directory_path()) {
    std::string pattern = parent / ("bellwether_" + name + "_XXXXXX");
    if (mkdtemp(pattern.data()) == nullptr) throw std::system_error(errno, std::generic_category(), pattern);
    path = pattern;
  }
  ~Folder() { std::filesystem::remove_all(path); }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;

  [[nodiscard]] std::string read(const std::string& name) const {
    std::ostringstream text;
    text << std::ifstream(path / name).rdbuf();
    return text.str();
  }
  void write(const std::string& name, const std::string& text) const { std::ofstream(path / name) << text; }
  // The exit code of the program; what it prints is in `out` and `err`. `by`: a command that calls it.
  [[nodiscard]] int call(const std::string& arguments, const std::string& by = "") const {
    const std::string command =
        "cd " + path.string() + " && " + by + " " BINARY_DIR "/bellwether " + arguments + " >out 2>err";
    return WEXITSTATUS(std::system(command.c_str()));
  }
};

}  // namespace tests
