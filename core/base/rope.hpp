// Bytes in immutable chunks that copies share. So a snapshot of a large state needs memory only for what has changed.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace core {

class Rope {
 public:
  using Chunk = std::shared_ptr<const std::string>;
  static constexpr std::size_t kLongestChunk = 1 << 20;  // a longer string is split

  Rope() = default;
  Rope(std::string bytes);
  Rope(const char* text) : Rope{std::string{text}} {}

  void append(Chunk chunk);  // null and empty ones are left out
  void append(const Rope& more);
  // With its size first, as core::Writer puts a string.
  void append_sized(const Rope& more);

  [[nodiscard]] std::size_t size() const { return ends_.empty() ? 0 : ends_.back(); }
  [[nodiscard]] bool empty() const { return chunks_.empty(); }
  [[nodiscard]] std::span<const Chunk> chunks() const { return chunks_; }

  // A part, as far as it exists. substr() copies it; the others share each chunk that they cover whole.
  [[nodiscard]] std::string substr(std::size_t offset = 0, std::size_t length = SIZE_MAX) const;
  [[nodiscard]] Rope slice(std::size_t offset, std::size_t length = SIZE_MAX) const;
  [[nodiscard]] Chunk chunk(std::size_t offset, std::size_t length) const;

  // For programs that treat a snapshot as one string. Several chunks are joined once, and that copy is kept.
  [[nodiscard]] const std::string& joined() const;
  [[nodiscard]] const char* data() const { return joined().data(); }
  operator const std::string&() const { return joined(); }
  operator std::string_view() const { return joined(); }

  friend bool operator==(const Rope& a, const Rope& b) { return a.substr() == b.substr(); }

 private:
  void each_part(std::size_t offset, std::size_t length, auto&& use) const;

  std::vector<Chunk> chunks_;
  std::vector<std::size_t> ends_;  // of each chunk
  mutable Chunk joined_;
};

// Walks over numbers and strings as core::Writer puts them.
class RopeCursor {
 public:
  explicit RopeCursor(const Rope& rope) : rope_{rope} {}  // REQUIRES: it outlives the cursor

  // Nothing: the bytes end too early.
  std::optional<std::uint64_t> number();
  // Passes a string, and returns its size.
  std::optional<std::size_t> skip_sized();

  [[nodiscard]] std::size_t offset() const { return offset_; }
  [[nodiscard]] bool between_chunks() const { return within_ == 0; }
  [[nodiscard]] bool done() const { return offset_ == rope_.size(); }

 private:
  void advance(std::size_t bytes);

  const Rope& rope_;
  std::size_t offset_ = 0, chunk_ = 0, within_ = 0;
};

}  // namespace core
