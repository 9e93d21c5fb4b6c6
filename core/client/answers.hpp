// What a member answers to the events of its clients. A repetition gets the answer of the first copy.
#pragma once

#include <algorithm>
#include <deque>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/client/reply.hpp"
#include "core/node/node.hpp"

namespace core {

// An event that a member has accepted from a client.
struct AskedEvent {
  EventId id{};
  std::string client{};  // empty: the event has no number of its client
  std::uint64_t number = 0;
  std::uint64_t content = 0;  // see content_sum(); 0: the client never uses its number for another one
};

struct ClientAnswer {
  EventId event{};
  Seq seq = 0;                 // 0: it is rejected, or the node got a snapshot instead
  std::string_view reason{};   // empty unless it is rejected
  bool is_uncertain = false;   // another copy may be ordered all the same
  bool is_repetition = false;  // `event` is an earlier copy, which is ordered

  [[nodiscard]] Reply reply() const {
    if (!is_uncertain) return Reply::decided;
    return reason == kRepeated ? Reply::repeated : Reply::uncertain;
  }
};

bool is_same(const AskedEvent& asked, const Event& event);

// To be called before the event is submitted. If the node knows of an earlier copy, no position is free of one.
inline void date_back_if_repeated(Submission& event, const ClientTable& table) {
  if (!event.client.empty() && table.repeats(event.client, event.client_number)) event.since = 0;
}

// The group has ordered this event of the node. The node is ahead of its records, which wait for the disk: so a
// rejected event may have had no `reject` record yet.
bool is_ordered(const Node& node, EventId own);

// `seq`, `reason`: what has become of this copy.
ClientAnswer answer_to(const AskedEvent& asked, Seq seq, std::string_view reason, const ClientTable& table);

// The events that wait for the group. `Asker`: who gets the answer. `member` has `clients()`, its ClientTable, and
// `ordered(id)`, as above; it gets each answer by `tell(waiting, answer)`.
template <class Asker>
class WaitingEvents {
 public:
  struct Waiting {
    AskedEvent event;
    Asker asker;
  };

  // REQUIRES: its id is the highest so far.
  void add(AskedEvent event, Asker asker) { waiting_.push_back({std::move(event), std::move(asker)}); }
  [[nodiscard]] std::size_t size() const { return waiting_.size(); }

  // To be called with each record of the node.
  void on_record(const Record& record, auto& member) {
    if (record.kind == Kind::ack) return answer(record.id, record.seq, "", member);
    if (record.kind == Kind::reject) return answer(record.id, 0, record.more->text, member);
    if (record.kind == Kind::deliver) return check_content(record, member);
    if (record.kind != Kind::snapshot) return;
    for (const Waiting& waiting : waiting_)
      if (member.ordered(waiting.event.id)) covered_.push_back(waiting.event.id);
  }
  // When a node receives a snapshot, there is no `ack` record for the events that it covers. This acknowledges them. To
  // be called after all records of that snapshot, which include those of rejected events.
  void acknowledge_covered(auto& member) {
    for (const EventId id : std::exchange(covered_, {})) answer(id, 0, "", member);
  }

 private:
  // Events are decided in order, so it is nearly always the first.
  auto find(EventId id) {
    if (waiting_.empty() || waiting_.front().event.id == id) return waiting_.begin();
    if (id < waiting_.front().event.id || id > waiting_.back().event.id) return waiting_.end();
    const auto found = std::ranges::lower_bound(waiting_, id, {}, [](const Waiting& one) { return one.event.id; });
    return found->event.id == id ? found : waiting_.end();
  }

  // A node whose disk has gone back unnoticed gives its events numbers that others have had.
  void check_content(const Record& delivery, auto& member) {
    const auto own = find(delivery.id);
    if (own == waiting_.end() || is_same(own->event, *delivery.event)) return;
    own->event.client.clear();
    answer(delivery.id, 0, "another event has its id: this node's folder has gone back in time", member);
  }

  void answer(EventId id, Seq seq, std::string_view reason, auto& member) {
    const auto found = find(id);
    if (found == waiting_.end()) return;
    const Waiting waiting = std::move(*found);
    found == waiting_.begin() ? waiting_.pop_front() : void(waiting_.erase(found));
    member.tell(waiting, answer_to(waiting.event, seq, reason, member.clients()));
  }

  std::deque<Waiting> waiting_;   // by ascending id
  std::vector<EventId> covered_;  // by a snapshot just received; rejected ones still get their own record
};

}  // namespace core
