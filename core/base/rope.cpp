#include "core/base/rope.hpp"

#include <algorithm>

#include "core/base/codec.hpp"

namespace core {

Rope::Rope(std::string bytes) {
  if (bytes.size() > kLongestChunk) {
    for (std::size_t at = 0; at < bytes.size(); at += kLongestChunk)
      append(std::make_shared<const std::string>(bytes, at, kLongestChunk));
  } else if (!bytes.empty()) {
    append(std::make_shared<const std::string>(std::move(bytes)));
  }
}

void Rope::append(Chunk chunk) {
  if (chunk == nullptr || chunk->empty()) return;
  ends_.push_back(size() + chunk->size());
  chunks_.push_back(std::move(chunk));
  joined_.reset();
}

void Rope::append(const Rope& more) {
  for (const Chunk& chunk : more.chunks_) append(chunk);
}

void Rope::append_sized(const Rope& more) {
  Writer out;
  out.put(more.size());
  append(out.take());
  append(more);
}

// Calls `use(chunk, bytes of it)`.
void Rope::each_part(std::size_t offset, std::size_t length, auto&& use) const {
  auto index = static_cast<std::size_t>(std::ranges::upper_bound(ends_, offset) - ends_.begin());
  for (; index < chunks_.size() && length > 0; ++index) {
    const std::string_view whole = *chunks_[index];
    const std::string_view part = whole.substr(whole.size() - (ends_[index] - offset), length);
    use(chunks_[index], part);
    offset += part.size();
    length -= part.size();
  }
}

std::string Rope::substr(std::size_t offset, std::size_t length) const {
  std::string bytes;
  bytes.reserve(std::min(length, size() - std::min(offset, size())));
  each_part(offset, length, [&](const Chunk&, std::string_view part) { bytes += part; });
  return bytes;
}

Rope Rope::slice(std::size_t offset, std::size_t length) const {
  Rope rope;
  each_part(offset, length, [&](const Chunk& chunk, std::string_view part) {
    rope.append(part.size() == chunk->size() ? chunk : std::make_shared<const std::string>(part));
  });
  return rope;
}

Rope::Chunk Rope::chunk(std::size_t offset, std::size_t length) const {
  Chunk same;
  each_part(offset, length, [&](const Chunk& chunk, std::string_view part) {
    if (part.size() == length && chunk->size() == length) same = chunk;
  });
  return same != nullptr ? same : std::make_shared<const std::string>(substr(offset, length));
}

const std::string& Rope::joined() const {
  if (chunks_.size() == 1) return *chunks_.front();
  if (joined_ == nullptr) joined_ = chunk(0, size());
  return *joined_;
}

std::optional<std::uint64_t> RopeCursor::number() {
  std::uint64_t sum = 0;
  for (unsigned shift = 0; shift < 64 && !done(); shift += 7) {
    const auto byte = static_cast<unsigned char>((*rope_.chunks()[chunk_])[within_]);
    advance(1);
    sum |= static_cast<std::uint64_t>(byte & 0x7F) << shift;
    if (byte < 0x80) return sum;
  }
  return std::nullopt;
}

std::optional<std::size_t> RopeCursor::skip_sized() {
  const std::optional<std::uint64_t> size = number();
  if (!size || *size > rope_.size() - offset_) return std::nullopt;
  advance(*size);
  return size;
}

void RopeCursor::advance(std::size_t bytes) {
  const std::span<const Rope::Chunk> chunks = rope_.chunks();
  offset_ += bytes;
  for (within_ += bytes; chunk_ < chunks.size() && within_ >= chunks[chunk_]->size(); ++chunk_)
    within_ -= chunks[chunk_]->size();
}

}  // namespace core
