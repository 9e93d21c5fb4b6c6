// The city's end of tools/live/node/city_actions.hpp: the secret, and a named pipe for the lines that the buttons type.
#pragma once

#include <filesystem>
#include <string>

#include "sim/kernel/tracee/descriptor.hpp"

namespace tools {

class PageButtons {
 public:
  static constexpr const char* kPipe = "buttons";

  // Makes the pipe in the folder. Processes that are started from now on inherit the secret. Throws std::system_error.
  explicit PageButtons(const std::filesystem::path& folder);

  [[nodiscard]] const std::string& secret() const { return secret_; }
  [[nodiscard]] int descriptor() const { return pipe_.get(); }

 private:
  std::string secret_;
  program::Descriptor pipe_;
};

}  // namespace tools
