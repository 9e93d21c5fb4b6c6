#include "tools/live/emulator/trace_writer.hpp"

#include <algorithm>

namespace tools {
namespace {

// A `reject` without an event id refuses a submission; with one it rejects an event that had been accepted.
bool answers_submission(const core::Record& record) {
  return record.kind == core::Kind::submit || (record.kind == core::Kind::reject && record.id.number == 0);
}

}  // namespace

void TraceWriter::on(const core::Record& record) {
  if (record.kind == core::Kind::crash) {
    left_ = record.left;
    log_.begin_record(self_);  // the run writes it when the process has ended
    return;
  }
  core::Record written = record;
  if (answers_submission(record)) written.number = match_ticket(record.id);
  write(written);
}

// Returns 0 if the event was submitted by the node itself.
std::uint64_t TraceWriter::match_ticket(core::EventId id) {
  const auto matches = [id](const Ticket& ticket) {
    return ticket.accepted.number == id.number && (id.number == 0 || ticket.accepted == id);
  };
  const auto ticket = std::find_if(tickets_.begin(), tickets_.end(), matches);
  if (ticket == tickets_.end()) return 0;
  const std::uint64_t number = ticket->number;
  tickets_.erase(ticket);
  return number;
}

void TraceWriter::accepted_before(const core::Event& event) {
  core::Record submit{.kind = core::Kind::submit, .node = self_, .id = event.id};
  submit.event = &event;
  write(submit);
}

void TraceWriter::sent(const core::Message& message, core::Member to, core::Epoch epoch,
                       std::vector<std::string> carried, const std::function<void()>& transmit) {
  core::Record record{.kind = core::Kind::send, .type = message.type(), .node = self_, .peer = to, .epoch = epoch};
  record.number = message.number;
  record.seq = size_of(message);
  const core::Details details{.carried = std::move(carried)};
  if (!details.carried.empty()) record.more = &details;
  write(record, transmit);
}

void TraceWriter::received(const core::Message& message) {
  core::Record record{.kind = core::Kind::recv, .type = message.type(), .node = self_, .peer = message.from};
  record.number = message.number;
  write(record);
}

void TraceWriter::dropped(const core::Message& message, core::Link link, const char* reason) {
  const core::Details details{.text = reason, .detail = {}, .nodes = {}, .closed = {}};
  core::Record record{.kind = core::Kind::drop, .type = message.type(), .node = link.to, .peer = link.from};
  record.number = message.number;
  record.more = &details;
  write(record);
}

void TraceWriter::write(core::Record record, const std::function<void()>& effect) {
  record.at = log_.begin_record(self_);
  const bool may_trigger = triggers_.count(record);
  log_.write_record(self_, to_bytes(record));
  if (may_trigger) log_.hold();
  if (effect) effect();
  if (may_trigger) sockets_.flush();  // what the trace shows as sent leaves before the fault
  log_.end_record(self_);
  log_.wait_for_release();
}

}  // namespace tools
