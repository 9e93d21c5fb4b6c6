// A group of programs that speak Maelstrom's protocol, as functions in this process and under virtual time.
#pragma once

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/text/json.hpp"
#include "sim/programs/clients/plan.hpp"
#include "sim/run/world/outside.hpp"

namespace tests {

using tools::Json;

// What a node prints when it reads a message.
using FakeNode = std::function<std::vector<std::string>(const Json& message)>;

inline std::string message_line(const Json& src, const Json& dest, const Json& body) {
  return Json{{"src", src}, {"dest", dest}, {"body", body}}.dump();
}

// The line that answers a request.
inline std::string reply_line(const Json& request, Json body) {
  body["in_reply_to"] = request["body"]["msg_id"];
  return message_line(request["dest"], request["src"], body);
}

class FakeGroup {
 public:
  FakeGroup(sim::Outside& outside, const tools::TestPlan& plan, std::vector<FakeNode> nodes)
      : outside_{outside}, plan_{plan}, nodes_{std::move(nodes)} {}

  void run() {
    for (core::Member node = 0; node < nodes_.size(); ++node) start(node);
    const core::Instant end = core::Instant{} + plan_.run_length();
    while (std::min(next_arrival(), outside_.next_timer()) <= end) step();
  }
  void start(core::Member node) {
    sim::Outside::Output out;
    outside_.on_start(now_, node, out);
    send(out);
  }
  [[nodiscard]] core::Instant now() const { return now_; }
  [[nodiscard]] const std::vector<std::string>& lines() const { return lines_; }  // to nodes, by arrival
  [[nodiscard]] const std::vector<sim::Outside::Fact>& facts() const { return facts_; }

 private:
  [[nodiscard]] core::Instant next_arrival() const {
    return arrivals_.empty() ? core::Instant::never() : arrivals_.begin()->first;
  }

  void step() {
    sim::Outside::Output out;
    if (outside_.next_timer() <= next_arrival()) {
      now_ = std::max(now_, outside_.next_timer());
      outside_.on_timers(now_, out);
      return send(out);
    }
    now_ = arrivals_.begin()->first;
    const auto [to, text] = arrivals_.begin()->second;
    arrivals_.erase(arrivals_.begin());
    lines_.push_back(text);
    for (const std::string& line : nodes_[to](Json::parse(text))) print(to, line, out);
    send(out);
  }

  void print(core::Member from, const std::string& line, sim::Outside::Output& out) {
    const Json message = Json::parse_or_discard(line);
    for (core::Member to = 0; to < nodes_.size(); ++to)
      if (message.is_object() && message.value("dest", Json()) == plan_.node_names[to])
        return void(arrivals_.insert({now_ + plan_.latency, {to, line}}));
    outside_.on_line(now_, from, line, out);
  }

  void send(sim::Outside::Output& out) {
    std::move(out.facts.begin(), out.facts.end(), std::back_inserter(facts_));
    for (const auto& line : out.lines) arrivals_.insert({now_ + line.delay, {line.to, line.text}});
  }

  sim::Outside& outside_;
  const tools::TestPlan& plan_;
  std::vector<FakeNode> nodes_;
  core::Instant now_;
  std::multimap<core::Instant, std::pair<core::Member, std::string>> arrivals_;
  std::vector<std::string> lines_;
  std::vector<sim::Outside::Fact> facts_;
};

// A correct node for every workload: all nodes use the same memory, so each answer is right and immediate.
class SharedMemoryNode {
 public:
  explicit SharedMemoryNode(std::string workload) : workload_{std::move(workload)} {}

  std::vector<std::string> operator()(const Json& message) {
    const Json& body = message["body"];
    const auto type = body["type"].get<std::string>();
    if (type.ends_with("_ok")) return {};
    Json answer = {{"type", type + "_ok"}};
    answer.update(fields(type, body));
    if (answer.contains("error")) answer = {{"type", "error"}, {"code", answer["error"]}};
    std::vector<std::string> lines = deliveries(message["dest"]);
    lines.push_back(reply_line(message, answer));
    return lines;
  }

 private:
  struct Memory {
    Json set = Json::array();
    std::int64_t sum = 0, ids = 0;
    std::map<std::string, Json> values, logs;
    std::map<std::string, std::int64_t> committed;
    std::vector<Json> events;
    std::vector<std::int64_t> balances{20, 20, 20, 20, 20};
    std::map<std::string, std::size_t> delivered;  // by node
  };

  // A node delivers what is new when it gets a message.
  std::vector<std::string> deliveries(const Json& node) {
    std::vector<std::string> lines;
    for (std::size_t& seq = memory_->delivered[node.get<std::string>()]; seq < memory_->events.size();) {
      const Json& event = memory_->events[seq++];
      lines.push_back(message_line(node, "judge", {{"type", "deliver"}, {"event", event}, {"seq", seq}}));
    }
    return lines;
  }

  Json fields(const std::string& type, const Json& body) {
    if (type == "echo") return {{"echo", body["echo"]}};
    if (type == "submit") memory_->events.push_back(body["event"]);
    if (type == "generate") return {{"id", memory_->ids++}};
    if (type == "broadcast") memory_->set.push_back(body["message"]);
    if (type == "add" && body.contains("element")) memory_->set.push_back(body["element"]);
    if (type == "add" && body.contains("delta")) memory_->sum += body["delta"].get<std::int64_t>();
    if (type == "read" && !body.contains("key")) return read_all();
    if (type == "transfer") return transfer(body);
    if (body.contains("owner")) return lock_fields(type, body);
    if (type == "txn") return {{"txn", transact(body["txn"])}};
    if (type == "send" || type == "poll" || type.ends_with("offsets")) return log_fields(type, body);
    return body.contains("key") ? register_fields(type, body) : Json::object();
  }

  Json read_all() const {
    if (workload_ == "bank") return {{"value", memory_->balances}};
    if (workload_ == "broadcast") return {{"messages", memory_->set}};
    return {{"value", workload_ == "g-set" ? memory_->set : Json(memory_->sum)}};
  }

  Json transfer(const Json& body) {
    const auto amount = body["amount"].get<std::int64_t>();
    std::int64_t& from = memory_->balances[body["from"].get<std::size_t>()];
    if (from < amount) return {{"error", 22}};
    from -= amount;
    memory_->balances[body["to"].get<std::size_t>()] += amount;
    return Json::object();
  }

  Json lock_fields(const std::string& type, const Json& body) {
    Json& holder = memory_->values[body["key"].dump()];
    if (holder != (type == "acquire" ? Json() : body["owner"])) return {{"error", 22}};
    holder = type == "acquire" ? body["owner"] : Json();
    return Json::object();
  }

  Json register_fields(const std::string& type, const Json& body) {
    const std::string key = body["key"].dump();
    const bool known = memory_->values.contains(key);
    if (type != "write" && !known) return {{"error", 20}};
    Json& value = memory_->values[key];
    if (type == "read") return {{"value", value}};
    if (type == "cas" && value != body["from"]) return {{"error", 22}};
    value = body[type == "cas" ? "to" : "value"];
    return Json::object();
  }

  Json log_fields(const std::string& type, const Json& body) {
    Json result = Json::object();
    if (type == "send") {
      Json& log = memory_->logs.try_emplace(body["key"].get<std::string>(), Json::array()).first->second;
      log.push_back(Json::array({log.size(), body["msg"]}));
      return {{"offset", log.size() - 1}};
    }
    if (type == "commit_offsets")
      for (const auto& [key, offset] : body["offsets"].items()) memory_->committed[key] = offset.get<std::int64_t>();
    if (type == "list_committed_offsets")
      for (const Json& key : body["keys"])
        if (const auto known = memory_->committed.find(key.get<std::string>()); known != memory_->committed.end())
          result[known->first] = known->second;
    if (type == "poll")
      for (const auto& [key, offset] : body["offsets"].items())
        for (const Json& entry : memory_->logs[key])
          if (entry[0] >= offset) result[key].push_back(entry);
    if (type == "commit_offsets") return result;
    return {{type == "poll" ? "msgs" : "offsets", result}};
  }

  Json transact(Json txn) {
    for (Json& step : txn) {
      Json& value = memory_->values[step[1].dump()];
      if (step[0] == "r") step[2] = value;
      if (step[0] == "w") value = step[2];
      if (step[0] == "append") value.push_back(step[2]);
    }
    return txn;
  }

  std::string workload_;
  std::shared_ptr<Memory> memory_ = std::make_shared<Memory>();
};

inline tools::TestPlan small_plan(const std::string& workload, std::size_t nodes = 3) {
  tools::TestPlan plan;
  plan.workload = workload;
  plan.interval = core::Duration::ms(20);
  plan.time_limit = core::Duration::s(5);
  plan.concurrency = static_cast<std::uint32_t>(2 * nodes);
  plan.latency = core::Duration::ms(5);
  for (std::size_t i = 0; i < nodes; ++i) plan.node_names.push_back("n" + std::to_string(i));
  return plan;
}

}  // namespace tests
