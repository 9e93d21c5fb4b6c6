// The effects of one input to a node, in order. The runtime carries out all lists of a node one after the other, each
// from front to back, and gives the node further inputs meanwhile. An effect waits until every WriteAheadRecord before
// it is safe on disk, in its own list and in all earlier ones. Only an effect that rests on none of them need not wait.
//
// A message that a node sends to itself comes back as an input, and waits like all others: so this input tells the node
// that what it wrote before is safe. A `deliver` fact is the delivery.
#pragma once

#include <cstdint>
#include <forward_list>
#include <vector>

#include "core/app/application.hpp"
#include "core/message/message.hpp"
#include "core/store/persistent_state.hpp"
#include "core/trace/record.hpp"

namespace core {

// What an effect waits for.
enum class After : std::uint8_t { writes, nothing };

struct Effect {
  enum class Kind : std::uint8_t { persist, send, fact, command } kind{};
  After after = After::writes;
  Member to = kNobody;      // send
  std::uint32_t index = 0;  // into persists(), messages(), facts() or commands(); several sends may share one message
};

// Owned by the runtime and used again for each step: clear() keeps the memory.
class Effects {
 public:
  void persist(WriteAheadRecord record);
  // Makes a message that send() can give to any number of receivers; they share one copy.
  std::uint32_t make(Member from, Body&& body, Instant sent);
  void send(Member to, std::uint32_t message, After after = After::writes) {
    list_.push_back({Effect::Kind::send, after, to, message});
  }
  // To the node itself.
  void send_back(Member self, Body&& body, Instant sent);
  // `record.at` is stamped by the runtime.
  void fact(const Record& record, After after = After::writes);
  void fact(const Record& record, EventRef event, After after = After::writes);  // keeps the event alive
  void fact(Record record, Details details);
  void command(DeviceCommand command);
  // A record for which is_note() holds. It is no effect: nothing waits for it, and a runtime may ignore it.
  void note(const Record& record);
  void note(Record record, Details details);
  // Each note is told once.
  void tell_notes(RecordSink& sink) {
    if (!notes_.empty()) tell_all_notes(sink);
  }

  // For a runtime that shows the node as something else: drops all notes, and the facts from this place in list() on.
  void drop_facts_from(std::size_t first);

  void clear() {
    if (!list_.empty() || !messages_.empty() || !notes_.empty()) clear_all();  // most steps want nothing done
  }
  [[nodiscard]] bool sends_back() const { return sends_back_; }  // there are messages to the node itself
  [[nodiscard]] const std::vector<Effect>& list() const { return list_; }
  [[nodiscard]] const std::vector<WriteAheadRecord>& persists() const { return persists_; }
  // Messages may be moved out by the runtime, each once, after its last send.
  [[nodiscard]] std::vector<Message>& messages() { return messages_; }
  [[nodiscard]] const std::vector<Record>& facts() const { return facts_; }
  // For the devices that are attached to the node.
  [[nodiscard]] const std::vector<DeviceCommand>& commands() const { return commands_; }

 private:
  void clear_all();
  void tell_all_notes(RecordSink& sink);

  std::vector<Effect> list_;
  std::vector<WriteAheadRecord> persists_;
  std::vector<Message> messages_;
  std::vector<Record> facts_;
  std::vector<std::pair<Record, std::shared_ptr<const Details>>> notes_;
  std::vector<DeviceCommand> commands_;
  std::vector<EventRef> kept_;
  std::forward_list<Details> details_;  // a list, since facts point into it
  bool sends_back_ = false;
};

}  // namespace core
