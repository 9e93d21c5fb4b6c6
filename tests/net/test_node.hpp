// What the client API needs around it: a node that only stores what it gets, and a connection.
#pragma once

#include "net/api/client_api.hpp"
#include "net/wire/json_value.hpp"
#include "tests/net/messages.hpp"

namespace tests {

using net::Json;

struct TestConnection final : net::ClientConnection {
  bool has_key = true;
  [[nodiscard]] bool trusted() const override { return has_key; }
  std::vector<Json> answers;
  void send(std::string line) override { answers.push_back(Json::parse(line)); }
  void close_when_sent() override {}
};

struct TestNode final : net::NodeApi {
  std::string name = "demo", closed_reason;
  core::Config members = tests::group_of(3);
  std::vector<core::Submission> events;
  std::vector<net::Peer> admitted;
  bool runs_store = true, full = false, stopping = false, behind = false;
  std::map<core::EventId, core::CauseReport> reports;  // of causes that are not there
  int hold_timers = 0;
  core::ClientTable table;
  std::map<core::Seq, core::Event> delivered;
  std::uint64_t settled = 0;  // numbers up to this one are decided

  [[nodiscard]] const std::string& group() const override { return name; }
  [[nodiscard]] Json status() const override { return {{"type", "STATUS"}, {"group", name}}; }
  std::string on_announcement(const Json&) override { return R"({"type":"SIGHTINGS","heard":[]})"; }
  [[nodiscard]] std::string unavailable_because() const override { return closed_reason; }
  [[nodiscard]] const core::Config& config() const override { return members; }
  core::EventId submit(core::Submission event) override {
    if (full) return {};
    events.push_back(std::move(event));
    return core::EventId::of(1, events.size());
  }
  [[nodiscard]] core::CauseReport check_causes(const std::vector<core::EventId>& causes) const override {
    core::CauseReport worst;
    for (const core::EventId cause : causes)
      if (const auto found = reports.find(cause); found != reports.end() && found->second.state > worst.state)
        worst = found->second;
    return worst;
  }
  [[nodiscard]] const core::ClientTable& clients() const override { return table; }
  [[nodiscard]] bool has_caught_up() const override { return !behind; }
  [[nodiscard]] bool counts_against_quota(const core::Submission& event) const override {
    return event.type == "kv.put";
  }
  [[nodiscard]] net::Json events_from(core::Seq from) const override { return {{"type", "GONE"}, {"next", from + 1}}; }
  Json on_check(const Json&) override { return status(); }
  [[nodiscard]] const core::Event* event_at(core::Seq seq) const override {
    return delivered.contains(seq) ? &delivered.at(seq) : nullptr;
  }
  [[nodiscard]] bool has_store() const override { return runs_store; }
  net::BackupPiece backup(std::uint64_t, const std::shared_ptr<net::ClientConnection>&) override { return {}; }
  void start_hold_timer() override { ++hold_timers; }
  [[nodiscard]] bool retiring() const override { return stopping; }
  [[nodiscard]] bool ordered(core::EventId own) const override { return own.number <= settled; }
  Json remove(const std::string& member, bool /*keep_history*/) override {
    if (member != "n3") throw net::BadValue("the group has no member named " + member);
    return {{"type", "REMOVING"}, {"node", member}, {"leader", "n2"}};
  }
  std::string admit(const net::Peer& newcomer) override {
    admitted.push_back(newcomer);
    return "";
  }
};

}  // namespace tests
