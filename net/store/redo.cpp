#include "net/store/redo.hpp"

#include <algorithm>

#include "core/base/codec.hpp"

namespace net {
namespace {

enum class RedoItem : std::uint8_t { entry = 1, accepted = 2, decided = 3 };

// False: the record cannot be part of a redo record of `most` bytes. A large event is not encoded only to find that
// out.
bool add_to_redo(core::Writer& out, const core::WriteAheadRecord& record, std::size_t most) {
  const auto add = [&](RedoItem kind, const auto& item, std::size_t about) {
    if (out.size() + about > most) return false;
    out.put(kind), out.put(item);
    return out.size() <= most;
  };
  if (const auto* written = std::get_if<core::LogWritten>(&record))
    return std::ranges::all_of(
        written->entries, [&](const core::Entry& entry) { return add(RedoItem::entry, entry, size_of(*entry.event)); });
  if (const auto* accepted = std::get_if<core::EventAccepted>(&record))
    return add(RedoItem::accepted, accepted->event, size_of(*accepted->event));
  if (const auto* decided = std::get_if<core::EventsDecided>(&record))
    return add(RedoItem::decided, decided->number, 0);
  return false;
}

template <class Value>
Value next_in(core::Reader& in) {
  Value value{};
  in.get(value);
  return value;
}

}  // namespace

std::string encode_redo(std::span<const core::WriteAheadRecord> records, std::size_t most) {
  core::Writer out;
  for (const core::WriteAheadRecord& record : records)
    if (!add_to_redo(out, record, most)) return {};
  return out.take();
}

std::optional<std::vector<core::WriteAheadRecord>> decode_redo(std::string_view bytes) {
  std::vector<core::WriteAheadRecord> records;
  core::Reader in(bytes);
  while (!in.left().empty()) {
    const auto kind = next_in<RedoItem>(in);
    if (kind == RedoItem::entry)
      records.emplace_back(core::LogWritten{{next_in<core::Entry>(in)}});
    else if (kind == RedoItem::accepted)
      records.emplace_back(core::EventAccepted{next_in<core::EventRef>(in)});
    else if (kind == RedoItem::decided)
      records.emplace_back(core::EventsDecided{next_in<std::uint64_t>(in)});
    else
      return std::nullopt;
  }
  if (!in.ok()) return std::nullopt;
  return records;
}

}  // namespace net
