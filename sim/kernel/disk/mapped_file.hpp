// Finds the writes to a file through shared mappings, which no system call shows, by comparing it with a copy.
#pragma once

#include <functional>
#include <map>

#include "sim/kernel/disk/real_file.hpp"

namespace tools::program {

class MappedFile {
 public:
  using OnWrite = std::function<void(ByteRange range, std::string_view old)>;

  explicit MappedFile(RealFile file) : file_{std::move(file)} {}

  // Reports what has changed there, block by block. The first call reports nothing. False: the copy would take more
  // than `most` bytes, and is of no use any more.
  [[nodiscard]] bool compare(ByteRange range, std::size_t most, const OnWrite& on_write);
  // A system call is about to change this range. REQUIRES: it has just been compared.
  void skip(ByteRange range) { skipped_ = range; }

  [[nodiscard]] const RealFile& file() const { return file_; }
  [[nodiscard]] std::size_t memory() const { return blocks_.size() * kBlockSize; }  // bytes

 private:
  void update(ByteRange range, std::size_t most, const OnWrite& on_write);
  void update_block(ByteRange part, std::string_view bytes, const OnWrite& on_write);

  RealFile file_;
  std::map<off_t, std::string> blocks_;  // by where they begin; the others have only zeros
  ByteRange skipped_;
};

}  // namespace tools::program
