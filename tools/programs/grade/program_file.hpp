// A file that is a program, and how to start it on this machine, whatever machine it was written on.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace tools {

class ProgramFile {
 public:
  explicit ProgramFile(std::filesystem::path path);

  [[nodiscard]] const std::filesystem::path& path() const { return path_; }
  // By its first bytes, its extension, or else its permissions.
  [[nodiscard]] bool is_program() const;
  [[nodiscard]] bool is_executable() const { return executable_; }
  [[nodiscard]] bool is_binary() const { return binary_; }
  [[nodiscard]] bool has_shebang() const { return !shebang_.empty(); }
  [[nodiscard]] bool is_shell_script() const;
  // It has an extension, but not that of a script.
  [[nodiscard]] bool has_odd_extension() const;

  // The file alone if the system can start it as it is; else with its interpreter before it.
  [[nodiscard]] std::vector<std::string> command() const;

  // No interpreter helps: it is a binary that is not executable, or is a shell script from Windows.
  [[nodiscard]] bool needs_mending() const;
  void mend() const;                          // changes the file
  [[nodiscard]] bool is_wide_script() const;  // in UTF-16 or UTF-32, which no interpreter reads

 private:
  [[nodiscard]] std::vector<std::string> interpreter() const;

  std::filesystem::path path_;
  std::string begin_;                   // of the file
  std::vector<std::string> shebang_;    // its words
  bool executable_, binary_, foreign_;  // foreign_: it begins with a byte order mark, or has CRLF
};

// Whether PATH has it.
bool is_installed(const std::string& name);

}  // namespace tools
