// A table of a SealedDatabase with items whose numbers ascend: the entries of the log, or the events of this node. A
// row costs SQLite several microseconds, however short it is. So the items that are appended together share rows. The
// key of a row is the number of its last item.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/event/event.hpp"
#include "net/store/sealed_database.hpp"

namespace net {

// Item: core::Entry or core::EventRef. The functions throw StoreDamaged if a row that they read is wrong.
template <class Item>
class NumberedItems {
 public:
  // `item`: what errors call one. REQUIRES: the database and `item` outlive this; changes are made within transact().
  NumberedItems(SealedDatabase& database, const std::string& table, const char* item);

  // REQUIRES: their numbers ascend, and are above all in the table.
  void append(std::span<const Item> items);
  void erase_from(std::uint64_t first);  // REQUIRES: first > 0
  void erase_through(std::uint64_t last);

  [[nodiscard]] std::optional<Item> find(std::uint64_t number);
  [[nodiscard]] std::vector<Item> all();

 private:
  [[nodiscard]] std::vector<Item> items_of(const Statement& row) const;
  // The items of the first row that ends at this number or later. Empty: there is none.
  [[nodiscard]] std::vector<Item> row_from(std::uint64_t number);
  // Splits the row that has items on both sides of the place after `number`. False: no item is after that place.
  bool split_after(std::uint64_t number);
  void erase_rows(std::uint64_t first, std::uint64_t last);

  SealedDatabase& database_;
  const char* item_;
  Statement insert_, select_all_, select_from_, erase_;
};

}  // namespace net
