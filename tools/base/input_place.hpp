// Where input comes from: a file, a pipe, or "-" for stdin.
#pragma once

#include <cstdio>
#include <memory>
#include <string>

namespace tools {

inline std::string input_path(const std::string& given) {
  return given == "-" ? "/dev/stdin" : given;
}

// It is stdin, or else cannot be read twice; there is no place beside it for a result.
[[nodiscard]] bool is_stream(const std::string& given);

// An input that can be opened again and again. A pipe is copied to a file that has no name, and ends with this object.
class RereadableInput {
 public:
  explicit RereadableInput(const std::string& given);  // throws BadInput
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
  std::shared_ptr<std::FILE> copy_;
};

}  // namespace tools
