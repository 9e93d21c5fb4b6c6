// Files in memory, by which processes hand each other a text.
#pragma once

#include <sys/mman.h>
#include <unistd.h>

#include <array>
#include <string>

#include "sim/kernel/tracee/descriptor.hpp"
#include "tools/base/exit_code.hpp"

namespace tools {

inline bool put_contents(int file, const std::string& text) {
  return pwrite(file, text.data(), text.size(), 0) == std::ssize(text);
}

inline std::string contents_of(int file) {
  std::string text;
  std::array<char, 1 << 14> piece{};
  for (ssize_t size = 0; (size = pread(file, piece.data(), piece.size(), std::ssize(text))) > 0;)
    text.append(piece.data(), static_cast<std::size_t>(size));
  return text;
}

// Throws BadInput.
inline program::Descriptor memory_file(const std::string& text) {
  program::Descriptor file{memfd_create("grade", MFD_CLOEXEC)};
  if (!file || !put_contents(file.get(), text)) throw BadInput("bellwether: no file can be made in memory");
  return file;
}

}  // namespace tools
