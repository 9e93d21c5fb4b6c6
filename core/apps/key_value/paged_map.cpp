#include "core/apps/key_value/paged_map.hpp"

#include "core/app/payload.hpp"

namespace core {
namespace {

// Removes an encoded string from the front. REQUIRES: there is one.
std::string_view pop_string(std::string_view& bytes) {
  Reader in{bytes};
  std::size_t size = 0;
  in.get(size);
  bytes = in.left().substr(size);
  return in.left().substr(0, size);
}

struct PlaceInPage {
  std::string_view before, after;
  std::optional<std::string_view> value{};
};

PlaceInPage place_in_page(std::string_view entries, std::string_view key) {
  for (std::string_view rest = entries; !rest.empty();) {
    const std::size_t begin = entries.size() - rest.size();
    const int order = pop_string(rest).compare(key);
    const std::string_view value = pop_string(rest);
    if (order == 0) return {entries.substr(0, begin), rest, value};
    if (order > 0) return {entries.substr(0, begin), entries.substr(begin)};
  }
  return {entries, {}};
}

}  // namespace

// The page that has the key, or can take it; else the end.
PagedMap::Pages::const_iterator PagedMap::page_for(std::string_view key) const {
  const auto next = pages_.upper_bound(key);
  if (next != pages_.begin())
    if (const auto page = std::prev(next); page->second.large == nullptr || page->first == key) return page;
  return next != pages_.end() && next->second.large == nullptr ? next : pages_.end();
}

PagedMap::Value PagedMap::find(std::string_view key) const {
  const auto page = page_for(key);
  if (page == pages_.end()) return nullptr;
  if (page->second.large != nullptr) return page->second.large;
  const auto value = place_in_page(*page->second.entries, key).value;
  return value ? std::make_shared<const std::string>(*value) : nullptr;
}

// Removes the key's page. The caller puts the other entries back.
PagedMap::Neighbours PagedMap::take_out(std::string_view key) {
  const auto found = page_for(key);
  if (found == pages_.end()) return {};
  const Page page = found->second;
  pages_.erase(found);
  const auto place = page.large == nullptr ? place_in_page(*page.entries, key) : PlaceInPage{{}, {}, *page.large};
  if (place.value) {
    --size_;
    bytes_ -= key.size() + place.value->size();
  }
  return {page.entries, place.before, place.after};
}

void PagedMap::put(const std::string& key, const std::string& value) {
  const Neighbours others = take_out(key);
  ++size_;
  bytes_ += key.size() + value.size();
  const std::string head = bytes_of(key) + bytes_of(value.size());
  if (key.size() + value.size() < kLargeEntry)
    return add_entries(std::string{others.before}.append(head).append(value).append(others.after));
  add_entries(others.before);
  add_page({std::make_shared<const std::string>(head), std::make_shared<const std::string>(value)});
  add_entries(others.after);
}

bool PagedMap::erase(std::string_view key) {
  if (find(key) == nullptr) return false;
  const Neighbours others = take_out(key);
  add_entries(std::string{others.before}.append(others.after));
  return true;
}

void PagedMap::add_entries(std::string_view entries) {
  while (!entries.empty()) {
    std::string_view rest = entries.size() > kPageBytes ? entries : "";
    while (!rest.empty() && entries.size() - rest.size() < kPageBytes / 2) {
      pop_string(rest);  // the key
      pop_string(rest);
    }
    add_page({std::make_shared<const std::string>(entries.substr(0, entries.size() - rest.size()))});
    entries = rest;
  }
}

void PagedMap::add_page(Page page) {
  std::string_view entries = *page.entries;
  if (!entries.empty()) pages_.emplace(pop_string(entries), std::move(page));
}

Rope PagedMap::share() const {
  Rope bytes{bytes_of(size_)};
  for (const auto& [first, page] : pages_) {
    bytes.append(page.entries);
    bytes.append(page.large);
  }
  return bytes;
}

// Pages end where chunks do, if possible: what share() has made is then shared again.
std::optional<PagedMap> PagedMap::adopt(const Rope& bytes) {
  PagedMap map;
  RopeCursor in{bytes};
  const std::optional<std::uint64_t> count = in.number();
  std::size_t taken = in.offset();
  const auto take_until = [&](std::size_t end) {
    const std::size_t begin = std::exchange(taken, end);
    return bytes.chunk(begin, end - begin);
  };
  for (std::string previous; !in.done(); ++map.size_) {
    const std::size_t begin = in.offset();
    const auto key_size = in.skip_sized();
    if (!key_size) return std::nullopt;
    std::string key = bytes.substr(in.offset() - *key_size, *key_size);
    const auto value_size = in.skip_sized();
    if (!value_size || (map.size_ > 0 && key <= previous)) return std::nullopt;
    previous = std::move(key);
    map.bytes_ += *key_size + *value_size;
    if (*key_size + *value_size >= kLargeEntry) {
      map.add_page({take_until(begin)});
      const Rope::Chunk head = take_until(in.offset() - *value_size);
      map.add_page({head, take_until(in.offset())});
    } else if (in.between_chunks() || in.offset() - taken >= kPageBytes) {
      map.add_page({take_until(in.offset())});
    }
  }
  return count == map.size_ ? std::optional{std::move(map)} : std::nullopt;
}

}  // namespace core
