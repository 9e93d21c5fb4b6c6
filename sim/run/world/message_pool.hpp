// Messages in flight. A broadcast is one message with many references. Free slots are used again, so nothing is
// allocated any more once the pool has reached the size that the busiest moment needs.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/prefetch.hpp"
#include "core/message/message.hpp"
#include "sim/run/world/slots.hpp"

namespace sim {

class MessagePool {
 public:
  using Slot = std::uint32_t;
  static constexpr Slot kNone = UINT32_MAX;

  // Adds a message. The caller holds the first reference.
  Slot put(core::Message&& message) {
    const core::MessageType type = message.type();
    if ((type == core::MessageType::election || type == core::MessageType::answer) && message.number == 0)
      return put_header({message.sent, 1, message.from, type});
    const Slot slot = messages_.take();
    Entry& entry = messages_.entries[slot];
    entry.bytes = core::size_of(message);
    entry.message = std::move(message);
    entry.references = 1;
    return slot;
  }

  void share(Slot slot) { ++references(slot); }

  // The last release frees the slot and the memory of the message.
  void release(Slot slot) {
    core::check(references(slot) > 0, "a message is released once for each reference");
    if (--references(slot) == 0) free(slot);
  }

  void prefetch(Slot slot) const {
    is_header(slot) ? core::prefetch_line(&header(slot)) : core::prefetch_all_of(messages_.entries[slot]);
  }

  // Valid until the next put() or at().
  [[nodiscard]] const core::Message& at(Slot slot) {
    return is_header(slot) ? expand(header(slot)) : messages_.entries[slot].message;
  }
  [[nodiscard]] core::MessageType type(Slot slot) const {
    return is_header(slot) ? header(slot).type : messages_.entries[slot].message.type();
  }
  // Size on the wire.
  [[nodiscard]] std::size_t bytes(Slot slot) const {
    return is_header(slot) ? header_bytes_ : messages_.entries[slot].bytes;
  }
  [[nodiscard]] std::size_t in_use() const { return messages_.in_use() + headers_.in_use(); }

 private:
  struct Entry {
    core::Message message;
    std::size_t bytes = 0;
    std::uint32_t references = 0;
  };
  // An ELECTION or ANSWER, which have no body. In an election each pair of members has one in flight.
  struct Header {
    core::Instant sent;
    std::uint32_t references = 0;
    core::Member from = core::kNobody;
    core::MessageType type{};
  };
  static_assert(std::is_empty_v<core::Election> && std::is_empty_v<core::Answer>);

  static constexpr Slot kHeaderOnly = Slot{1} << 31;  // the other bits are an index
  static bool is_header(Slot slot) { return slot >= kHeaderOnly; }
  [[nodiscard]] const Header& header(Slot slot) const { return headers_.entries[slot - kHeaderOnly]; }
  std::uint32_t& references(Slot slot) {
    return is_header(slot) ? headers_.entries[slot - kHeaderOnly].references : messages_.entries[slot].references;
  }

  Slot put_header(const Header& header) {
    const Slot index = headers_.take();
    headers_.entries[index] = header;
    return index + kHeaderOnly;
  }

  void free(Slot slot) {
    if (is_header(slot)) return headers_.unused.push_back(slot - kHeaderOnly);
    messages_.entries[slot].message.body.emplace<core::Election>();
    messages_.unused.push_back(slot);
  }

  const core::Message& expand(const Header& header) {
    core::Message& message = header.type == core::MessageType::election ? election_ : answer_;
    message.from = header.from;
    message.sent = header.sent;
    return message;
  }

  Slots<Entry> messages_;
  Slots<Header> headers_;
  core::Message election_{.body = core::Election{}}, answer_{.body = core::Answer{}};  // what at() returns of these
  std::size_t header_bytes_ = core::size_of(election_);
};

}  // namespace sim
