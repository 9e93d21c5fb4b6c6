#include "net/city/submissions.hpp"

namespace net {

bool Submissions::submit(const std::string& client, const core::Submission& event, const std::string& answer,
                         core::EventId* id) {
  const core::EventId submitted = node_.submit(event);
  if (submitted.number == 0) return false;
  pending_[submitted] = {client, answer, event};
  if (id != nullptr) *id = submitted;
  return true;
}

// A node's own events are decided in the order of their numbers.
void Submissions::settle(const Send& send) {
  while (!pending_.empty() && node_.decided(pending_.begin()->first)) {
    const auto [id, decided] = *pending_.begin();
    if (node_.rejected(id)) {
      const bool again = decided.event.depends_on.empty();
      if (again && !submit(decided.client, decided.event, decided.answer)) return;
    } else if (!decided.answer.empty()) {
      send(decided.client, decided.answer);
    }
    pending_.erase(id);
  }
}

}  // namespace net
