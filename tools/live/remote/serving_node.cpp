#include "tools/live/remote/serving_node.hpp"

#include <thread>

#include "core/client/progress.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/port/clock.hpp"
#include "net/wire/json_value.hpp"
#include "tools/base/interrupt.hpp"

namespace tools {

core::NodeReport report_in(const net::Json& status) {
  const std::string not_ready = net::text_or_empty(status, "not_ready");
  const net::Json delivered = status.value("delivered", net::Json());
  return core::report_of(status.contains("stalled"), status.value("leader", net::Json()).is_string(),
                         !not_ready.empty() && not_ready != "has no vote",
                         delivered.is_number_unsigned() ? delivered.get<core::Seq>() : 0,
                         status.value("hears_quorum", net::Json()) != false);
}

const char* text_of(core::Trouble trouble) {
  if (trouble == core::Trouble::mute) return "does not answer";
  return trouble == core::Trouble::stalled ? "is stalled" : "knows no leader";
}

std::string why_not_serving(const net::Json& status) {
  const core::NodeReport report = report_in(status);
  if (report.serves) return "";
  const std::string lack = net::text_or_empty(status, "not_ready");
  return report.trouble == core::Trouble::none || lack.starts_with("waits") ? lack : text_of(report.trouble);
}

ServingNode::ServingNode(const ContactOptions& contact, core::Duration timeout)
    : nodes_{contact, timeout},
      socket_{contact},
      end_{net::machine_time() + timeout},
      problem_{"no node of group " + contact.group + " was found"} {}

core::Duration ServingNode::time_left() const {
  return end_ - net::machine_time();
}

std::optional<net::Json> ServingNode::next() {
  for (std::size_t refusals = 0; refusals < nodes_.size() && time_left().ns > 0 && !interrupted();) {
    if (tried_++ >= nodes_.size()) std::this_thread::sleep_for(std::chrono::milliseconds(50));
    const NodeList::Endpoint node = nodes_.next();
    address_ = net::text_of(node);
    if (!socket_.connect(node) && socket_.denial().empty()) {
      if (!reached_) problem_ = address_ + " cannot be reached";
      continue;
    }
    reached_ = true;
    nodes_.on_reached(node);
    net::Json status = ask({{"type", "STATUS"}}, core::Duration::s(2));
    if (!socket_.denial().empty() || status.contains("reason")) ++refusals;
    if (net::text_or_empty(status, "type") != "STATUS") continue;
    if (const std::string why = nodes_.learn(status); !why.empty()) {
      problem_ = address_ + ' ' + why;
      continue;
    }
    const std::string why = why_not_serving(status);
    if (why.empty()) return status;
    problem_ = address_ + ' ' + why;
  }
  return std::nullopt;
}

net::Json ServingNode::ask(const net::Json& request, core::Duration patience) {
  net::Json answer = socket_.ask(request, patience);
  if (answer.empty()) problem_ = address_ + ' ' + (socket_.denial().empty() ? "does not answer" : socket_.denial());
  if (answer.contains("reason")) problem_ = address_ + ": " + net::text_or_empty(answer, "reason");
  return answer;
}

}  // namespace tools
