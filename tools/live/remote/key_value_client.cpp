#include "tools/live/remote/key_value_client.hpp"

#include <unistd.h>

#include <iostream>

#include "net/wire/json_value.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/live/remote/serving_node.hpp"

namespace tools {
namespace {

using Verb = core::KeyValueOperation::Kind;

net::Json request_for(const core::KeyValueOperation& operation) {
  const Verb verb = operation.kind;
  constexpr std::array kTypes{"KV_PUT", "KV_GET", "KV_CAS", "KV_DELETE"};
  net::Json request{{"type", kTypes[static_cast<std::size_t>(verb)]}, {"key", net::json_of_bytes(operation.key)}};
  if (operation.has_value()) request["value"] = net::json_of_bytes(operation.value);
  if (verb == Verb::cas) request["old"] = operation.expected ? net::json_of_bytes(*operation.expected) : net::Json();
  return request;
}

ExitCode print_outcome(const KeyValueOptions& options, net::Json answer) {
  const bool ok = answer.value("ok", net::Json()) == true;
  const net::Json value = answer.value("value", net::Json());
  if (options.json) {
    answer.erase("type"), answer.erase("request");
    std::cout << inert_json(net::dumped(answer)) << '\n';
  } else if (!ok) {
    std::cerr << "the key " << inert_json(net::dumped(options.operation.key))
              << (value.is_null() ? " is missing" : " has the value " + inert_json(net::dumped(value))) << '\n';
  } else if (options.operation.kind == Verb::get) {
    std::string bytes;
    net::JsonReader{core::Config{}}.get(value, bytes);
    if (!options.raw && isatty(STDOUT_FILENO) != 0) bytes = inert_text(bytes);
    std::cout << bytes << (options.raw ? "" : "\n");
  }
  return ok ? ExitCode::held : ExitCode::failed;
}

}  // namespace

// A write is sent again only if it was certainly not accepted. It has no client's number, so the group could not
// recognise a repetition.
ExitCode run_key_value(const KeyValueOptions& options) {
  const bool reads = options.operation.kind == Verb::get;
  ServingNode node{options.contact, options.timeout};
  while (node.next()) {
    const core::Duration patience = std::max(reads ? core::Duration{} : node.time_left(), core::Duration::s(3));
    const net::Json answer = node.ask(request_for(options.operation), patience);
    const std::string type = net::text_or_empty(answer, "type");
    if (type == "ACK") return print_outcome(options, answer);
    const bool uncertain = type.empty() || answer.contains("uncertain");
    if (uncertain && !reads) {
      std::cerr << inert_text(node.problem()) << "; it is uncertain whether the write takes effect, now or later\n";
      return ExitCode::uncertain;
    }
    if (answer.contains("final") || (type == "ERROR" && !uncertain && !answer.contains("closed"))) break;
  }
  throw BadInput("bellwether: kv: nothing was done: " + node.problem());
}

}  // namespace tools
