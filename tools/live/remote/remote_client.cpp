#include "tools/live/remote/remote_client.hpp"

#include <poll.h>

#include <algorithm>
#include <random>
#include <utility>

#include "core/order/client_table.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"
#include "sim/scenario/units.hpp"
#include "tools/base/quick_json/quick_json.hpp"
#include "tools/live/remote/serving_node.hpp"

namespace tools {
namespace {

constexpr core::Duration kLongestWait = core::Duration::ms(500);
constexpr core::Duration kToldProblemLasts = core::Duration::s(3);

core::Reply reply_in(const net::Json& answer) {
  const net::Json type = answer.value("type", net::Json());
  const std::string reason = net::text_or_empty(answer, "reason");
  if (reason == core::kRepeated) return core::Reply::repeated;
  if (answer.contains("uncertain")) return type == "ERROR" ? core::Reply::ask_another : core::Reply::uncertain;
  if (reason.ends_with("to compare; ask another")) return core::Reply::ask_another;
  const bool is_refused =
      type == "REJECT" && answer.value("event", net::Json()).is_null() && answer.value("final", net::Json()) != true;
  if (!is_refused && (type != "ERROR" || answer.value("closed", net::Json()) != true)) return core::Reply::decided;
  return reason == "overloaded" ? core::Reply::overloaded : core::Reply::refused;
}

}  // namespace

// Each copy of an event has the name, and up to 15 characters need no memory of their own.
std::string random_client_name() {
  constexpr std::string_view kLetters = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  std::random_device device;
  std::string name(15, ' ');
  for (char& letter : name) letter = kLetters[device() % kLetters.size()];
  return name;
}

RemoteClient::RemoteClient(User& user, const ContactOptions& contact, NodeList nodes,
                           const core::Client::Options& options)
    : user_{user},
      timeout_{options.timeout},
      nodes_{std::move(nodes)},
      socket_{contact},
      client_{net::machine_time(), options},
      problem_{"no node of group " + contact.group + " was found"} {}

bool RemoteClient::step(int input) {
  using Kind = core::Client::Step::Kind;
  if (!client_.is_connected() && is_hopeless()) return false;
  const core::Instant now = net::machine_time();
  const core::Client::Step step = client_.next(now, nodes_.size());
  switch (step.kind) {
    case Kind::wait:
      wait(std::min(step.until - now, kLongestWait), input);
      break;
    case Kind::connect:
      connect(step.until - now);
      break;
    case Kind::send:
      socket_.send(user_.line_of(client_.pending().back()));
      break;
    case Kind::ask_status:
      socket_.send(R"({"type":"STATUS"})");
      break;
    case Kind::close:
      socket_.close();
      client_.on_closed();
      break;
    case Kind::leave_stranger:
      leave("does not answer as a node does");
      break;
    case Kind::leave_silent:
      leave("has answered nothing for " + sim::show(timeout_));
      break;
    case Kind::leave_troubled:
      leave(text_of(client_.trouble()));
      break;
    case Kind::give_up:
      return false;
  }
  return true;
}

bool RemoteClient::is_hopeless() {
  if (!socket_.denial().empty()) {
    problem_ = net::text_of(node_) + " " + socket_.denial();
    denying_.insert(node_);
  }
  if (client_.queued().empty() || client_.queued().front().number() != lacking_.number) lacking_ = {};
  return std::max(lacking_.nodes.size(), denying_.size()) >= nodes_.size();
}

void RemoteClient::connect(core::Duration patience) {
  const NodeList::Endpoint next = nodes_.next();
  if (lacking_.nodes.contains(next)) return;
  node_ = next;
  if (socket_.connect(node_, patience) || !socket_.denial().empty()) nodes_.on_reached(node_);
  if (socket_.open()) {
    client_.on_connected();
    user_.on_connected();
    socket_.send(R"({"type":"STATUS"})");
  } else if (net::machine_time() - told_at_ > kToldProblemLasts) {
    problem_ = net::text_of(node_) + " cannot be reached";
  }
}

void RemoteClient::leave(const std::string& why) {
  problem_ = net::text_of(node_) + " " + why;
  if (client_.is_at_node()) user_.on_leaving();
  client_.on_closed();
  socket_.close();
}

void RemoteClient::avoid_node(const std::string& why) {
  problem_ = net::text_of(node_) + why;
  told_at_ = net::machine_time();
  client_.avoid_node();
}

void RemoteClient::wait(core::Duration longest, int input) {
  const int ms = static_cast<int>(longest.ns / 1'000'000) + 1;
  if (!client_.is_connected()) {
    pollfd file{input, POLLIN, 0};
    if (poll(&file, 1, ms) > 0) user_.on_input();
    return;
  }
  if (socket_.wait(ms, input).other) user_.on_input();
  while (const auto line = socket_.next_line())
    if (!user_.takes_line(*line)) on_answer(net::parse_received(*line, &parse_quickly));
  user_.on_answers_read();
  if (!socket_.open()) leave("has closed the connection");
}

void RemoteClient::on_answer(const net::Json& answer) {
  if (!answer.is_object() || user_.takes_answer(answer)) return;
  if (answer.value("type", net::Json()) == "STATUS") return on_status(answer);
  const net::Json request = answer.value("request", net::Json()), seq = answer.value("seq", net::Json());
  if (!request.is_number_unsigned() || !client_.awaits(request.get<std::uint64_t>())) return;
  const auto number = request.get<std::uint64_t>();
  const core::Reply reply = reply_in(answer);
  const bool is_first = !client_.is_closing();  // later requests may be refused only because this one was
  const std::optional<Request> decided =
      client_.on_reply(net::machine_time(), number, reply, seq.is_number_unsigned() ? seq.get<core::Seq>() : 0);
  if (decided) return user_.on_outcome(answer, *decided);
  if (!is_first) return;
  avoid_node(": " + net::text_or_empty(answer, "reason"));
  if (reply != core::Reply::ask_another) return;
  if (number != lacking_.number) lacking_ = {number, {}};
  lacking_.nodes.insert(node_);
}

void RemoteClient::on_status(const net::Json& status) {
  denying_.clear();
  if (const std::string why = nodes_.learn(status); !why.empty()) return avoid_node(" " + why);
  const bool was_closing = client_.is_closing();
  const bool is_member = status.contains("leader");  // other nodes refuse a request, and say why
  client_.on_status(net::machine_time(), is_member ? report_in(status) : core::NodeReport{}, nodes_.size());
  if (client_.is_closing() && !was_closing) avoid_node(" " + why_not_serving(status));
}

}  // namespace tools
