#include "net/api/event_answers.hpp"

#include "net/wire/json_value.hpp"
#include "net/wire/plain_json.hpp"

namespace net {
namespace {

// See core/apps/key_value/on_demand_store.hpp.
void append_outcome(std::string& line, std::string_view result) {
  line += result.starts_with("ok") ? R"(,"ok":true)" : R"(,"ok":false)";
  if (result == "ok") return;
  line += R"(,"value":)";
  const std::size_t space = result.find(' ');
  if (space == std::string_view::npos)
    line += "null";
  else
    append_json(line, result.substr(space + 1));
}

}  // namespace

std::string ack_line(std::string_view id, const Acknowledgement& ack,
                     std::optional<core::KeyValueOperation::Kind> operation) {
  if (operation && !ack.result && operation != core::KeyValueOperation::Kind::put)
    return answer_line(id, {{"type", "ERROR"},
                            {"reason", "it is ordered as " + ack.event + ", but this node does not have its result"},
                            {"uncertain", true}});
  std::string line;
  line.reserve(100);
  line.append(R"({"type":"ACK","request":)").append(id).append(R"(,"event":)");
  append_json(line, ack.event);
  line += R"(,"seq":)";
  if (ack.seq == 0)
    line += "null";
  else
    append_json(line, ack.seq);
  if (operation)
    append_outcome(line, ack.result.value_or("ok"));
  else if (ack.result)
    append_json(line += R"(,"result":)", *ack.result);
  else if (!ack.result_known)
    line += R"(,"result":null)";
  line += '}';
  return line;
}

std::string answer_line(std::string_view id, const Json& answer) {
  std::string line = dumped(answer);
  line.pop_back();
  return line.append(R"(,"request":)").append(id) + '}';
}

}  // namespace net
