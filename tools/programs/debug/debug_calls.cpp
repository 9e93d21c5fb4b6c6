#include "tools/programs/debug/debug_calls.hpp"

#include <unistd.h>

#include <algorithm>

#include "sim/judge/operations/wire.hpp"
#include "sim/judge/verdict/names.hpp"
#include "sim/kernel/tcp_ip/packet_text.hpp"
#include "sim/programs/clients/agreed_values.hpp"
#include "sim/programs/computer/terminal_text.hpp"
#include "tools/runs/explain/deciding_messages.hpp"

namespace tools {
namespace {

using CallKind = program::VisibleCall::Kind;

const CallHistory::Entry* newest_of(const std::vector<const CallHistory::Entry*>& entries) {
  return entries.empty() ? nullptr : entries.back();
}

// For the `send`, `answer` or `deliver` of a program.
bool is_message_of(const core::Record& record, const WireMessage& message, const sim::Names& names) {
  if (record.kind == core::Kind::send)
    return message.dest == names.of(record.peer) && body_text(message.body) == record.more->fact;
  if (record.kind == core::Kind::answer)
    return message.dest + ":" + message.body.value("in_reply_to", Json()).dump() == names.of(record.id);
  return message.dest == "judge" && message.body.value("event", Json()) == Json(names.of(record.id)) &&
         message.body.value("seq", Json()) == Json(record.seq);
}

// A delivery outside the tests of the order has a `log` record, though the node has sent it to the judge.
bool is_delivery_logged_as(const std::string& text, const std::string& line) {
  const std::optional<WireMessage> message = read_line(line).message;
  return message && message->dest == "judge" && delivery_problem(message->body).empty() &&
         logged_text(delivery_in(message->body)) == text;
}

}  // namespace

// A call that had to wait comes again.
void CallHistory::add(NodeCall call) {
  const auto [newest, is_first] = newest_.try_emplace({call.node, call.call.thread});
  if (!is_first && entries_[newest->second].call == call.call) entries_[newest->second] = {};
  newest->second = entries_.size();
  entries_.push_back({std::move(call), graph_.size()});
}

const CallHistory::Entry* CallHistory::first_crash() const {
  const auto found = std::ranges::find_if(entries_, [](const Entry& one) { return one.call.kind == CallKind::crash; });
  return found == entries_.end() ? nullptr : &*found;
}

const CallHistory::Entry* CallHistory::maker_of(RecordIndex record) const {
  using core::Kind;
  if (record == kNoRecord) return nullptr;
  const core::Record& made = graph_.at(record);
  const auto by_way_of = [&](Kind kind) {
    return maker_of(graph_.last([&](const core::Record& r) { return r.kind == kind && r.node == made.node; }, record));
  };
  switch (made.kind) {
    case Kind::log:
      return of_line(record);
    case Kind::role:
      return by_way_of(Kind::log);
    case Kind::deliver:
      return sim::is_observed(made.id) ? by_way_of(Kind::log) : of_message(record);
    case Kind::recv:
    case Kind::drop:
      return maker_of(graph_.sent(record));
    case Kind::send:
      if (packet_field(*made.more, "sockets").empty()) return of_message(record);
      return of_packet(first_transmission(graph_, record));
    case Kind::request:
      return maker_of(graph_.first([&](const core::Record& r) { return r.kind == Kind::answer && r.id == made.id; }));
    case Kind::answer:
      return made.more->fact.empty() ? nullptr : of_answer(record);
    case Kind::ack:
    case Kind::reject:
      return by_way_of(Kind::answer);
    case Kind::violation:
      return of_violation(record);
    default:
      return nullptr;
  }
}

CallHistory::Entries CallHistory::calls(RecordIndex record, const std::function<bool(const Entry&)>& fits) const {
  Entries found;
  for (const Entry& one : entries_)
    if (one.node == graph_.at(record).node && one.records <= record && fits(one)) found.push_back(&one);
  return found;
}

// A line may be written in pieces, and a prompt has no end.
CallHistory::Entries CallHistory::line_ends(RecordIndex record,
                                            const std::function<bool(const std::string&)>& fits) const {
  std::map<std::pair<int, int>, std::pair<std::string, const Entry*>> unfinished;  // by process and descriptor
  Entries found;
  for (const Entry* one : calls(record, [](const Entry& any) { return any.call.kind == CallKind::write; })) {
    auto& [line, writer] = unfinished[{one->call.process, one->call.number}];
    writer = one;
    for (const char byte : one->call.bytes) {
      if (byte != '\n')
        line += byte;
      else if (fits(std::exchange(line, {})))
        found.push_back(one);
    }
  }
  for (const auto& [file, rest] : unfinished)
    if (found.empty() && !rest.first.empty() && fits(rest.first)) found.push_back(rest.second);
  return found;
}

// It is among the newest. If several came at once, their records have the same order.
const CallHistory::Entry* CallHistory::choose(RecordIndex record, const Entries& equal) const {
  if (equal.empty()) return nullptr;
  const auto contents = [&](RecordIndex index) {
    const core::Record& r = graph_.at(index);
    return std::tuple{r.kind, r.node, r.peer, r.seq, r.id, r.more != nullptr ? r.more->text + r.more->fact : ""};
  };
  auto chosen = std::ranges::find(equal, equal.back()->records, &Entry::records);
  for (RecordIndex index = equal.back()->records; index < record && chosen + 1 != equal.end(); ++index)
    if (contents(index) == contents(record)) ++chosen;
  return *chosen;
}

// On a terminal, a prompt or another process may have begun the line.
const CallHistory::Entry* CallHistory::of_line(RecordIndex record) const {
  const std::string text = program::plain_text(graph_.at(record).more->text);
  const Entries equal = line_ends(record, [&](const std::string& line) {
    return program::plain_text(line) == text || is_delivery_logged_as(graph_.at(record).more->text, line);
  });
  const Entry* const similar = newest_of(line_ends(record, [&](const std::string& line) {
    const std::string plain = program::plain_text(line);
    return !plain.empty() && (plain.ends_with(text) || text.ends_with(plain));
  }));
  const bool is_newer = similar != nullptr && (equal.empty() || equal.back()->at < similar->at);
  return is_newer && similar->at == graph_.at(record).at ? similar : choose(record, equal);
}

// TCP may split or join what was written, and a broadcast has another address than its copies.
const CallHistory::Entry* CallHistory::of_packet(RecordIndex record) const {
  const core::Details& packet = *graph_.at(record).more;
  const std::string text = packet_field(packet, "text"), sockets = packet_field(packet, "sockets");
  if (text.empty()) return nullptr;
  const auto has_receiver = [&](const Entry& one) { return sockets.ends_with(" " + one.call.receiver); };
  const auto has_text = [&](const Entry& one) {
    return one.call.kind == CallKind::send &&
           packet_field(sim::sockets::details_of({.bytes = one.call.bytes}).value(), "text") == text;
  };
  const Entries equal = calls(record, [&](const Entry& one) { return has_receiver(one) && has_text(one); });
  if (!equal.empty()) return choose(record, equal);
  return newest_of(packet.detail == "TCP" ? calls(record, has_receiver) : calls(record, has_text));
}

const CallHistory::Entry* CallHistory::of_message(RecordIndex record) const {
  const auto fits = [&](const std::string& line) {
    const std::optional<WireMessage> message = read_line(mark_long_integers(line)).message;
    return message && is_message_of(graph_.at(record), *message, sim::Names{scenario_.group});
  };
  return choose(record, line_ends(record, fits));
}

// An adapter only passes on what the server has replied, and a command answers by its exit.
const CallHistory::Entry* CallHistory::of_answer(RecordIndex record) const {
  const core::Record& answer = graph_.at(record);
  const RecordIndex request =
      graph_.last([&](const core::Record& r) { return r.kind == core::Kind::request && r.id == answer.id; }, record);
  const Entry* told = of_message(record);
  if (told == nullptr)
    told = newest_of(calls(record, [&](const Entry& one) { return one.at == answer.at && one.call.ends_process(); }));
  if (told == nullptr) return nullptr;
  const Entries replies = calls(record, [&](const Entry& one) {
    return one.call.of_server && one.call.is_local && one.records > request && &one < told;
  });
  return replies.empty() ? told : replies.back();
}

// At its instant: the end of a process, or else the line that it quotes, or else the last output.
const CallHistory::Entry* CallHistory::of_violation(RecordIndex record) const {
  const core::Record& found = graph_.at(record);
  const auto is_then = [&](const Entry* one) { return one->at == happened_at(found); };
  const auto is_quoted = [&](const std::string& line) {
    const std::optional<WireMessage> message = read_line(line).message;
    const auto quotes = [&](const std::string& text) { return found.more->detail.find(excerpt_of(text)) != text.npos; };
    if (!message) return quotes(line);
    const Json event = message->body.value("event", Json());
    return quotes(line) || quotes(body_text(message->body)) || (event.is_string() && quotes(event.get<std::string>()));
  };
  for (const Entries& some :
       {calls(record, [](const Entry& one) { return one.call.ends_process(); }), line_ends(record, is_quoted)})
    if (const auto first = std::ranges::find_if(some, is_then); first != some.end()) return *first;
  return newest_of(calls(record, [&](const Entry& one) {
    return is_then(&one) && (one.call.of_server || one.call.number == STDOUT_FILENO);
  }));
}

}  // namespace tools
