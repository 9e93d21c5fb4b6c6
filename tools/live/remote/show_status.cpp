#include "tools/live/remote/show_status.hpp"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <iomanip>
#include <iostream>
#include <set>
#include <sstream>

#include "net/client/line_call.hpp"
#include "net/discovery/peer.hpp"
#include "net/mesh/endpoint_text.hpp"
#include "net/secure/token.hpp"
#include "net/status/group_condition.hpp"
#include "net/status/member_remarks.hpp"
#include "net/wire/json_value.hpp"
#include "sim/base/text/json.hpp"
#include "tools/base/inert_text.hpp"
#include "tools/live/remote/find_nodes.hpp"

namespace tools {
namespace {

using boost::asio::ip::tcp;

struct Answers {
  std::vector<Json> status;         // the answers
  std::vector<std::string> silent;  // "127.0.0.1:7001: Connection refused"
  std::set<tcp::endpoint> asked;
};

std::string problem_in(const net::LineCall::Answer& answer) {
  return answer.error.empty() ? "no answer of a node" : answer.error;
}

void ask(const ContactOptions& contact, NodeList& nodes, Answers& answers) {
  const auto credentials = named_key_of(contact);
  const std::string token = contact.key.token.empty() ? "" : net::token_line(contact.key.token) + '\n';
  boost::asio::io_context io;
  std::vector<std::pair<tcp::endpoint, std::string>> problems;
  for (const tcp::endpoint& one : nodes.all()) {
    if (!answers.asked.insert(one).second) continue;
    const auto on_answer = [&, one](const net::LineCall::Answer& answer) {
      if (answer.error.empty()) nodes.on_reached(one);
      Json status = net::parse_received(answer.line);
      if (status.is_object() && status.value("type", Json()) == "STATUS")
        answers.status.push_back(std::move(status));
      else
        problems.emplace_back(one, problem_in(answer));
    };
    net::LineCall::begin(io, one, token + R"({"type":"STATUS"})", on_answer, credentials.get());
  }
  io.run();
  for (const auto& [node, problem] : problems)
    if (std::ranges::count(nodes.all(), node) > 0) answers.silent.push_back(net::text_of(node) + ": " + problem);
}

std::string cell_text(const Json& value) {
  if (value.is_null()) return "-";
  if (value.is_string()) return inert_text(value.get<std::string>(), Keep::nothing);
  return inert_json(value.dump());
}

// The phi of each peer, as the node sees it: "n1 0.3".
std::string phis(const Json& status) {
  std::ostringstream text;
  for (const Json& peer : status.value("peers", Json::array())) {
    if (peer.value("id", "") == status["node"].value("id", "")) continue;
    text << (text.tellp() > 0 ? "  " : "") << peer.value("name", "") << ' ';
    if (peer.value("suspected", false))
      text << "gone";
    else
      text << std::fixed << std::setprecision(1) << peer.value("phi", 0.0);
  }
  return text.str();
}

std::vector<std::string> row(const Json& status) {
  Json node = status["node"];
  const Json log = status.value("log", Json::object()), buffers = status.value("buffers", Json::object());
  const std::string at = net::text_of(cell_text(node["host"]), node["tcp_port"].get<std::uint16_t>());
  if (status.value("state", "") != "member")
    return {cell_text(node["name"]),
            at,
            cell_text(status.value("state", Json())),
            "-",
            "-",
            "-",
            "-",
            "-",
            "-",
            "-",
            cell_text(status.value("progress", Json("-")))};
  return {cell_text(node["name"]),
          at,
          cell_text(status["role"]),
          cell_text(status["epoch"]),
          cell_text(status["leader_name"]),
          cell_text(status["commit"]),
          cell_text(log.value("first", Json())) + ".." + cell_text(log.value("last", Json())),
          cell_text(buffers.value("outbox", Json())) + "/" + cell_text(buffers.value("hold_back", Json())),
          std::to_string(status.value("uptime_ms", std::uint64_t{0}) / 1000) + " s",
          status.value("lag_ms", Json()).is_null() ? "-" : cell_text(status["lag_ms"]) + " ms",
          phis(status)};
}

void print_table(const std::vector<Json>& status, const GroupCondition& group) {
  std::vector<std::vector<std::string>> rows{
      {"node", "address", "role", "epoch", "leader", "commit", "log", "outbox/held", "up", "lag", "phi of the others"}};
  for (const Json& one : status) rows.push_back(row(one));
  for (const std::string& name : group.voters)
    if (std::ranges::none_of(status, [&](const Json& one) { return net::text_or_empty(one["node"], "name") == name; }))
      rows.push_back({cell_text(name), "-", std::ranges::count(group.down, name) > 0 ? "down" : "runs"});
  std::vector<std::size_t> widths(rows[0].size());
  for (const auto& cells : rows)
    for (std::size_t i = 0; i < cells.size(); ++i) widths[i] = std::max(widths[i], cells[i].size());
  for (const auto& cells : rows) {
    std::string line;
    for (std::size_t i = 0; i < cells.size(); ++i) line += cells[i] + std::string(widths[i] + 2 - cells[i].size(), ' ');
    std::cout << line.substr(0, line.find_last_not_of(' ') + 1) << '\n';
  }
}

void print_sentences(const std::vector<Json>& status, const GroupCondition& group) {
  for (const Json& one : status)
    for (const Remark& remark : remarks_on(one))
      std::cout << cell_text(one["node"]["name"]) << ": " << cell_text(remark.text) << '\n';
  std::cout << cell_text(group.verdict) << '\n';
  for (const std::string& line : group.advice) std::cout << cell_text(line) << '\n';
  if (group.voters.empty()) return;
  std::cout << "voters:";
  for (const std::string& voter : group.voters) std::cout << ' ' << cell_text(voter);
  std::cout << '\n';
}

void show(Answers& answers, const NodeList& nodes, bool as_json) {
  std::sort(answers.status.begin(), answers.status.end(),
            [](const Json& a, const Json& b) { return cell_text(a["node"]["name"]) < cell_text(b["node"]["name"]); });
  Json all{{"nodes", answers.status}, {"silent", answers.silent}};
  if (!answers.status.empty()) {
    StatusAnswers own;
    for (const Json& one : answers.status)
      if (!nodes.is_of_other_group(one)) own.emplace_back(one);
    const GroupCondition group = condition_of(own);
    all.update({{"may_fail", group.may_fail}, {"can_serve", group.can_serve}});
    if (!as_json) {
      print_table(answers.status, group);
      print_sentences(answers.status, group);
    }
  }
  if (as_json) std::cout << inert_json(json_text(all, 2)) << '\n';
}

}  // namespace

ExitCode show_status(const StatusOptions& options) {
  NodeList nodes{options.contact};
  Answers answers;
  ask(options.contact, nodes, answers);
  for (const Json& one : answers.status) nodes.learn(one);
  ask(options.contact, nodes, answers);
  try {
    show(answers, nodes, options.json);
  } catch (const Json::Error&) {
    throw BadInput("bellwether: the answer is not that of a node of this version");
  }
  for (const std::string& one : answers.silent) std::cerr << one << '\n';
  if (nodes.empty()) std::cerr << none_found(options.contact);
  const bool split = std::ranges::any_of(answers.status, [&](const Json& one) { return nodes.is_of_other_group(one); });
  if (split) std::cerr << "these nodes belong to different groups of the same name; --json shows each `group_id`\n";
  const bool lost = std::ranges::any_of(answers.status, [](const Json& one) { return one.contains("diverged"); });
  return answers.status.empty() || split || lost ? ExitCode::failed : ExitCode::held;
}

}  // namespace tools
