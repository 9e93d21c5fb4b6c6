#include "core/client/answers.hpp"

namespace core {

bool is_same(const AskedEvent& asked, const Event& event) {
  if (asked.content != 0) return asked.content == content_sum(event.type, event.payload);
  return asked.number == event.client_number && asked.client == event.client;
}

// A node's own events are decided in the order of their numbers.
bool is_ordered(const Node& node, EventId own) {
  const auto& pending = node.parts().events.outbox().pending();
  const bool decided = pending.empty() || own.number < pending.front()->id.number;
  return decided && !node.parts().log.clients().rejected(own);
}

ClientAnswer answer_to(const AskedEvent& asked, Seq seq, std::string_view reason, const ClientTable& table) {
  ClientAnswer answer{.event = asked.id, .seq = seq, .reason = reason};
  if (seq != 0 || asked.client.empty()) return answer;
  if (const ClientTable::Result* const first = table.result_of(asked.client, asked.number)) {
    const bool is_in_order = first->reason.empty();
    return {.event = first->event,
            .seq = is_in_order ? first->seq : 0,
            .reason = first->reason,
            .is_repetition = is_in_order && first->event != asked.id};
  }
  // A snapshot does not say why it rejects an event, so that may be a repetition, too.
  if (reason == kRejectedWhileAway && table.repeats(asked.client, asked.number)) answer.reason = kRepeated;
  answer.is_uncertain = reason == kUncertain || reason == kRejectedWhileAway || reason == kRepeated;
  return answer;
}

}  // namespace core
