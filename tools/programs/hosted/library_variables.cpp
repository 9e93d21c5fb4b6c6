#include "tools/programs/hosted/library_variables.hpp"

#include <sys/mman.h>
#include <unistd.h>

#include <bit>
#include <cstdint>
#include <cstring>

#include "tools/programs/hosted/sanitizer.hpp"

namespace tools {
namespace {

using Parts = std::vector<std::span<std::byte>>;

// AddressSanitizer forbids the gaps between variables, also to memcpy() and memset().
const bool kHasGaps = has_sanitizer_runtime();

[[gnu::no_sanitize_address]] void copy_by_hand(const std::byte* from, std::size_t size, volatile std::byte* to) {
  for (std::size_t i = 0; i < size; ++i) to[i] = from[i];
}

[[gnu::no_sanitize_address]] void zero_by_hand(volatile std::byte* bytes, std::size_t size) {
  for (std::size_t i = 0; i < size; ++i) bytes[i] = std::byte{};
}

void copy_bytes(std::span<const std::byte> from, std::byte* to) {
  if (kHasGaps) return copy_by_hand(from.data(), from.size(), to);
  if (!from.empty()) std::memcpy(to, from.data(), from.size());
}

void zero_bytes(std::span<std::byte> bytes) {
  if (kHasGaps) return zero_by_hand(bytes.data(), bytes.size());
  if (!bytes.empty()) std::memset(bytes.data(), 0, bytes.size());
}

// Of a large array, a node mostly touches little. So the kernel drops its pages, which no file backs.
void zero_pages(std::span<std::byte> bytes) {
  constexpr std::size_t kLarge = 256 << 10;
  if (bytes.size() < kLarge) return zero_bytes(bytes);
  const auto page = static_cast<std::size_t>(getpagesize());
  const std::size_t before = -std::bit_cast<std::uintptr_t>(bytes.data()) % page;
  const std::span pages = bytes.subspan(before, (bytes.size() - before) / page * page);
  zero_bytes(bytes.first(before));
  if (madvise(pages.data(), pages.size(), MADV_DONTNEED) != 0) zero_bytes(pages);
  zero_bytes(bytes.subspan(before + pages.size()));
}

std::size_t size_of_all(const Parts& parts) {
  std::size_t size = 0;
  for (const std::span<std::byte> part : parts) size += part.size();
  return size;
}

void gather(const Parts& parts, std::byte* to) {
  for (const std::span<std::byte> part : parts) {
    copy_bytes(part, to);
    to += part.size();
  }
}

void scatter(const std::byte* from, const Parts& parts) {
  for (const std::span<std::byte> part : parts) {
    copy_bytes({from, part.size()}, part.data());
    from += part.size();
  }
}

}  // namespace

LibraryVariables::LibraryVariables(const link_map& library)
    : memory_{variable_memory_of(library)}, parts_{memory_.initialised}, first_(size_of_all(memory_.initialised)) {
  gather(memory_.initialised, first_.data());
  parts_.insert(parts_.end(), memory_.zeroed.begin(), memory_.zeroed.end());
  parts_.push_back(memory_.of_this_thread());
  size_ = size_of_all(parts_);
}

void LibraryVariables::begin(Values& own) {
  put_aside();
  present_ = &own;
  scatter(first_.data(), memory_.initialised);
  for (const std::span<std::byte> part : memory_.zeroed) zero_pages(part);
  parts_.back() = memory_.of_this_thread();
  zero_bytes(parts_.back());
  copy_bytes(memory_.thread_template, parts_.back().data());
}

void LibraryVariables::change_to(Values& own) {
  put_aside();
  present_ = &own;
  scatter(own.data(), parts_);
}

void LibraryVariables::put_aside() {
  if (present_ == nullptr) return;
  present_->resize(size_);
  gather(parts_, present_->data());
}

}  // namespace tools
