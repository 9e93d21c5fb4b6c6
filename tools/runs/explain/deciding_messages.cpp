#include "tools/runs/explain/deciding_messages.hpp"

#include <algorithm>
#include <set>

#include "core/json/json.hpp"
#include "sim/judge/verdict/names.hpp"

namespace tools {
namespace {

using core::Kind;
using core::Record;

RecordIndex message_with_event(const CausalGraph& graph, RecordIndex delivery, RecordIndex from) {
  constexpr std::size_t kShortest = 4;  // with its quotes
  const Record& found = graph.at(delivery);
  if (found.kind != Kind::deliver || found.event == nullptr || found.event->type.size() < kShortest ||
      !sim::is_observed(found.id))
    return kNoRecord;
  const std::string text = found.event->type.substr(1, found.event->type.size() - 2);
  const auto has_event = [&](const Record& r) {
    return r.node == found.node && brings_data(r) && packet_field(*r.more, "text").find(text) != std::string::npos;
  };
  return graph.last(has_event, delivery, from);
}

bool is_retransmission(const Record& record) {
  return type_of_message(record) == "TCP" && record.more->fact.find(R"("repeated":true)") != std::string::npos;
}

}  // namespace

std::string packet_field(const core::Details& packet, std::string_view key) {
  const core::Json body = core::Json::parse_or_discard(packet.fact);
  return body.is_object() && body.value(key, core::Json()).is_string() ? body.value(key, "") : "";
}

bool brings_data(const Record& record) {
  return record.kind == Kind::recv && record.more != nullptr && !record.more->fact.starts_with(R"({"sockets":)");
}

std::vector<RecordIndex> deciding_messages(const CausalGraph& graph, RecordIndex record, RecordIndex from) {
  constexpr std::size_t kMostPeers = 3;
  // A program may poll its state, so the newest message may be much older than what it has caused.
  constexpr core::Duration kNewestWithin = core::Duration::s(1), kOthersWithin = core::Duration::ms(250);
  if (const RecordIndex named = message_with_event(graph, record, from); named != kNoRecord) return {named};
  const Record& effect = graph.at(record);
  std::vector<RecordIndex> found;
  std::set<core::Member> peers;
  for (RecordIndex index = record; index-- > from && found.size() < kMostPeers;) {
    const Record& r = graph.at(index);
    if (r.node != effect.node || r.at > happened_at(effect)) continue;
    const bool too_old = r.at + (found.empty() ? kNewestWithin : kOthersWithin) < happened_at(effect);
    if (too_old || r.kind == Kind::restart) break;
    if (brings_data(r) && peers.insert(r.peer).second) found.push_back(index);
  }
  return found;
}

// A retransmission begins with the lost segment, and may have later ones too.
RecordIndex first_transmission(const CausalGraph& graph, RecordIndex message) {
  const RecordIndex send = graph.at(message).kind == Kind::send ? message : graph.sent(message);
  if (send == kNoRecord || !is_retransmission(graph.at(send))) return send;
  const Record& again = graph.at(send);
  const std::string sockets = packet_field(*again.more, "sockets"), text = packet_field(*again.more, "text");
  const auto is_original = [&](const Record& r) {
    return r.kind == Kind::send && r.node == again.node && type_of_message(r) == "TCP" && !is_retransmission(r) &&
           packet_field(*r.more, "sockets") == sockets && text.starts_with(packet_field(*r.more, "text"));
  };
  return std::min(send, graph.last(is_original, send));
}

}  // namespace tools
