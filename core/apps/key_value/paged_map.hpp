// A sorted map of strings, kept in the form in which it is saved: pages of encoded keys and values. A page never
// changes; a write replaces it. So a snapshot shares all pages with the map, and the disk gets only the new ones.
#pragma once

#include <map>
#include <optional>
#include <string_view>

#include "core/base/rope.hpp"

namespace core {

class PagedMap {
 public:
  using Value = Rope::Chunk;
  static constexpr std::size_t kPageBytes = 8 << 10;
  static constexpr std::size_t kLargeEntry = kPageBytes / 2;  // it has a page of its own, and its value is not copied

  [[nodiscard]] Value find(std::string_view key) const;  // null: it is missing
  void put(const std::string& key, const std::string& value);
  bool erase(std::string_view key);  // false: it is missing

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }  // of keys and values

  // The bytes that core::Writer makes of a std::map.
  [[nodiscard]] Rope share() const;
  static std::optional<PagedMap> adopt(const Rope& bytes);

 private:
  struct Page {
    Rope::Chunk entries;
    Value large{};  // if set, `entries` has one key and the size of this value
  };
  // The entries around a key.
  struct Neighbours {
    Rope::Chunk page{};  // owns them
    std::string_view before{}, after{};
  };
  using Pages = std::map<std::string_view, Page>;  // by the first key, which points into the page

  [[nodiscard]] Pages::const_iterator page_for(std::string_view key) const;
  Neighbours take_out(std::string_view key);
  void add_entries(std::string_view entries);
  void add_page(Page page);

  Pages pages_;
  std::size_t size_ = 0, bytes_ = 0;
};

}  // namespace core
