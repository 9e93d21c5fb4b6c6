#include "tools/base/input_place.hpp"

#include <cstring>
#include <filesystem>
#include <fstream>

#include "tools/base/exit_code.hpp"

namespace tools {

bool is_stream(const std::string& given) {
  std::error_code ignored;
  return input_path(given) == "/dev/stdin" || std::filesystem::is_other(given, ignored);
}

RereadableInput::RereadableInput(const std::string& given) : path_{input_path(given)} {
  std::error_code ignored;
  if (!std::filesystem::is_fifo(path_, ignored)) return;
  const auto failure = [&] { return BadInput(given + ": cannot be copied to /tmp: " + std::strerror(errno)); };
  std::ifstream in(path_, std::ios::binary);
  std::FILE* const file = in ? std::tmpfile() : nullptr;
  if (file == nullptr) throw failure();
  copy_.reset(file, [](std::FILE* open) { std::fclose(open); });
  for (char piece[1 << 16]; in.read(piece, sizeof piece).gcount() > 0;)
    if (std::fwrite(piece, static_cast<std::size_t>(in.gcount()), 1, file) != 1 || std::fflush(file) != 0)
      throw failure();
  path_ = "/dev/fd/" + std::to_string(fileno(file));
}

}  // namespace tools
