#include "tools/live/remote/key_value_client.hpp"

#include <unistd.h>

#include <iostream>

#include "net/mesh/endpoint_text.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/base/interrupt.hpp"
#include "tools/live/remote/remote_client.hpp"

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

// A write has a number, so it can be submitted again. A read needs none.
class Operation final : private RemoteClient::User {
 public:
  explicit Operation(const KeyValueOptions& options)
      : options_{options},
        remote_{*this,
                options.contact,
                NodeList{options.contact, options.timeout},
                {.timeout = std::max(options.timeout, kLeastPatience),
                 .give_up_after = options.timeout,
                 .outlasts_outages = false}},
        end_{net::machine_time() + options.timeout} {}

  ExitCode run() {
    core::Client& client = remote_.client();
    client.add({.depends_on = {}, .type = {}, .payload = {}, .client_number = 1});
    while (!client.is_idle() && has_time() && !interrupted() && remote_.step()) {
    }
    if (net::text_or_empty(answer_, "type") == "ACK") return print_outcome(options_, answer_);
    const std::string problem = this->problem();
    client.on_closed();
    if (!client.is_idle()) may_be_ordered_ = client.queued().front().was_submitted;
    if (!may_be_ordered_ || reads()) throw BadInput("bellwether: kv: nothing was done: " + problem);
    std::cerr << inert_text(problem) << "; it is uncertain whether the write takes effect, now or later\n";
    return ExitCode::uncertain;
  }

 private:
  static constexpr core::Duration kLeastPatience = core::Duration::s(3);  // with a request that is sent

  [[nodiscard]] bool reads() const { return options_.operation.kind == Verb::get; }
  [[nodiscard]] bool has_time() const {
    return net::machine_time() < (remote_.client().pending().empty() ? end_ : std::max(end_, sent_ + kLeastPatience));
  }
  [[nodiscard]] std::string problem() const {
    const std::string node = net::text_of(remote_.node());
    if (answer_.contains("reason")) return node + ": " + net::text_or_empty(answer_, "reason");
    return remote_.client().pending().empty() ? remote_.problem() : node + " does not answer";
  }

  std::string_view line_of(const RemoteClient::Request& request) override {
    sent_ = net::machine_time();
    net::Json json = request_for(options_.operation);
    json.update({{"group", options_.contact.group}, {"request", request.number()}});
    if (!reads())
      json.update(
          {{"client", name_}, {"number", request.number()}, {"since", *request.event.since}, {"may_skip", true}});
    return line_ = net::dumped(json);
  }
  void on_outcome(const net::Json& answer, const RemoteClient::Request& request) override {
    answer_ = answer;
    may_be_ordered_ = request.was_submitted;
  }

  const KeyValueOptions& options_;
  const std::string name_ = random_client_name();
  RemoteClient remote_;
  core::Instant end_, sent_;
  std::string line_;
  net::Json answer_ = net::Json::object();
  bool may_be_ordered_ = false;
};

}  // namespace

ExitCode run_key_value(const KeyValueOptions& options) {
  return Operation{options}.run();
}

}  // namespace tools
