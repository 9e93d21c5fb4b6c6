#include "sim/run/world/desk.hpp"

#include <utility>

namespace sim {

// A real member has a timer for this. Here the lines and records come often enough.
void Desk::watch(core::Instant now) {
  progress_.watch(now, delivered_);
  next_watch_ = now + core::Progress::kInterval;
}

void Desk::on_line(core::Instant now, ClientLine&& line) {
  if (!line.event || now >= next_watch_) watch(now);
  if (line.event) return submit(line, std::move(*line.event));
  port_.tell({.member = self_, .connection = line.connection, .report = progress_.report(delivered_)});
}

void Desk::on_record(core::Instant now, const core::Record& record) {
  if (record.kind == core::Kind::deliver || record.kind == core::Kind::snapshot) delivered_ = record.seq;
  if (record.kind == core::Kind::leader || now >= next_watch_) watch(now);
  waiting_.on_record(record, *this);
}

void Desk::submit(const ClientLine& line, core::Submission&& event) {
  core::AskedEvent asked{.client = event.client, .number = event.client_number};
  if (node_.takes_events() && !comes_too_early(line.connection, event)) {
    core::date_back_if_repeated(event, clients());
    asked.id = port_.submit(self_, std::move(event));
  }
  if (asked.id.number == 0) return refuse(line.connection, asked);
  if (line.wants_id)
    port_.tell({.kind = MemberLine::Kind::accepted,
                .member = self_,
                .connection = line.connection,
                .number = asked.number,
                .event = asked.id});
  waiting_.add(std::move(asked), line.connection);
}

bool Desk::comes_too_early(ClientConnection connection, const core::Submission& event) const {
  const auto found = refusing_.find(connection.client);
  return found != refusing_.end() && found->second.connection == connection &&
         found->second.refusals.before(event.client, event.client_number);
}

void Desk::refuse(ClientConnection connection, const core::AskedEvent& event) {
  Refusing& refusing = refusing_[connection.client];
  if (refusing.connection != connection) refusing = {connection, {}};
  refusing.refusals.on_refused(event.client, {event.number});
  const core::Participation& own = node_.parts().participation;
  port_.tell({.kind = MemberLine::Kind::reply,
              .member = self_,
              .connection = connection,
              .number = event.number,
              .reply = own.retiring() || own.divergence() ? core::Reply::refused : core::Reply::overloaded});
}

void Desk::tell(const Waiting::Waiting& waiting, const core::ClientAnswer& answer) {
  port_.tell({.kind = MemberLine::Kind::reply,
              .member = self_,
              .connection = waiting.asker,
              .number = waiting.event.number,
              .reply = answer.reply(),
              .seq = answer.seq,
              .reason = std::string{answer.reason}});
}

}  // namespace sim
