#include "net/store/numbered_items.hpp"

#include <algorithm>
#include <iterator>

#include "net/store/old_event.hpp"

namespace net {
namespace {

// A row is full when it has so many. Longer ones would save little, and take longer to split.
constexpr std::size_t kRowBytes = 16'000;

std::uint64_t number_of(const core::Entry& entry) {
  return entry.seq;
}

std::uint64_t number_of(const core::EventRef& event) {
  return event->id.number;
}

std::int64_t key_of(std::uint64_t number) {
  return static_cast<std::int64_t>(std::min<std::uint64_t>(number, INT64_MAX));
}

}  // namespace

// A batch that fails is rolled back as a whole. So SQLite need not be able to undo a single insertion.
template <class Item>
NumberedItems<Item>::NumberedItems(SealedDatabase& database, const std::string& table, const char* item)
    : database_{database},
      item_{item},
      insert_{database.sqlite(), ("INSERT OR ROLLBACK INTO " + table + " VALUES (?, ?, ?)").c_str()},
      select_all_{database.sqlite(), ("SELECT number, bytes, sum FROM " + table + " ORDER BY number").c_str()},
      select_from_{database.sqlite(),
                   ("SELECT number, bytes, sum FROM " + table + " WHERE number >= ? ORDER BY number").c_str()},
      erase_{database.sqlite(), ("DELETE FROM " + table + " WHERE number BETWEEN ? AND ? RETURNING sum").c_str()} {}

template <class Item>
void NumberedItems<Item>::append(std::span<const Item> items) {
  core::Writer row;
  for (const Item& item : items) {
    row.put(item);
    if (row.size() >= kRowBytes || &item == &items.back()) database_.insert(insert_, number_of(item), row.take());
  }
}

template <class Item>
void NumberedItems<Item>::erase_from(std::uint64_t first) {
  if (split_after(first - 1)) erase_rows(first, UINT64_MAX);
}

template <class Item>
void NumberedItems<Item>::erase_through(std::uint64_t last) {
  if (last < INT64_MAX) split_after(last);
  erase_rows(0, last);
}

template <class Item>
std::optional<Item> NumberedItems<Item>::find(std::uint64_t number) {
  for (Item& item : row_from(number))
    if (number_of(item) == number) return std::move(item);
  return std::nullopt;
}

// Without a condition: that would pass over rows whose numbers are damaged.
template <class Item>
std::vector<Item> NumberedItems<Item>::all() {
  std::vector<Item> items;
  for (select_all_.reset(); select_all_.next();) std::ranges::move(items_of(select_all_), std::back_inserter(items));
  return items;
}

template <class Item>
std::vector<Item> NumberedItems<Item>::items_of(const Statement& row) const {
  std::vector<Item> items;
  core::Reader in(database_.checked_row(row, item_));
  do in.get(items.emplace_back());
  while (!in.left().empty());
  if (in.ok()) return items;
  // A row of version 1 has one item, which is too short for one of today. Such rows stay as they are, in any version.
  core::Reader old(row.bytes(1));
  get_old(old, items.front());
  if (!old.done()) database_.damaged(item_ + (' ' + std::to_string(row.number(0))) + " cannot be decoded");
  return items;
}

template <class Item>
std::vector<Item> NumberedItems<Item>::row_from(std::uint64_t number) {
  if (!select_from_.reset().bind(0, key_of(number)).next()) return {};
  std::vector<Item> items = items_of(select_from_);
  select_from_.reset();
  return items;
}

template <class Item>
bool NumberedItems<Item>::split_after(std::uint64_t number) {
  const std::vector<Item> items = row_from(number + 1);
  if (items.empty() || number_of(items.front()) > number) return !items.empty();
  const auto after = std::ranges::find_if(items, [&](const Item& item) { return number_of(item) > number; });
  erase_rows(number_of(items.back()), number_of(items.back()));
  append({items.begin(), after});
  append({after, items.end()});
  return true;
}

template <class Item>
void NumberedItems<Item>::erase_rows(std::uint64_t first, std::uint64_t last) {
  database_.remove(erase_.bind(0, key_of(first)).bind(1, key_of(last)));
}

template class NumberedItems<core::Entry>;
template class NumberedItems<core::EventRef>;

}  // namespace net
