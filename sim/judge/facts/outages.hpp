// Measures for how long requests fail: by node, by type, and by both. An outage lasts from the begin of its first
// failed request to the begin of its last, so the time that a client waits does not count. A served request ends it.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "sim/judge/facts/connectivity.hpp"
#include "sim/judge/verdict/rule_account.hpp"

namespace sim {

// It is a request that sets a node up, such as `init`, or the answer to one.
bool sets_up(core::EventId request);
std::optional<int> error_code(const core::Record& answer);  // no value: it is no error
// It is an `answer` to a client of the test, and has a result or a refusal that tells the state of the data.
bool is_served(const core::Record& record);
// `the last, {"type":"read"} to n1 at 4.000s, got ...`; without an answer, it has timed out after `waited`.
std::string last_failure_text(const std::string& request, const std::string& node, core::Instant at, Duration waited,
                              const std::string& answer);

// By how much the fault makes a clock jump, in either direction.
Duration jump_of(const Fault& fault);
// How much of an outage this disturbance excuses: ten times the length of its fault, or of a clock's jump.
// A crash, a start or a failed sync excuses all.
Duration time_excused_by(const core::Record& disturbance, const Scenario& scenario);

// All links between connected nodes are usable.
bool links_are_usable(const Connectivity& connectivity, const Conditions& conditions);

class Outages {
 public:
  struct Failed {
    Member node;
    core::Instant begin, end;
    std::string request, answer;  // "": it has timed out

    [[nodiscard]] std::string text(const core::Config& group) const;
  };
  struct Outage {
    core::Instant first;     // request
    core::Instant from, to;  // without the time that is excused, or in which nobody asked
    std::uint64_t failures = 0;
    std::uint64_t in_overtime = 0;  // of these
    std::shared_ptr<const Failed> last{};

    [[nodiscard]] Duration length() const { return to - from; }
  };
  struct Group {
    std::optional<core::Instant> served;  // when last
    bool is_confirmed = false;            // a judged request was served since the last disturbance
    std::optional<Outage> present;
    Outage longest;  // of those that are not by chance

    [[nodiscard]] bool is_well() const { return is_confirmed && !present; }
    [[nodiscard]] bool is_untried() const { return !is_confirmed && !present; }
  };
  struct AtNode {
    Group service;
    Group answers;  // here a refusal counts as served
    std::uint32_t open = 0;
    std::int64_t served_more = 0;       // than it has refused, before any fault
    std::map<std::string, Group> keys;  // those for which its last request has had no answer
  };
  struct OfType {
    Group service;  // by any node
    std::map<Member, AtNode> nodes;
    Member last_server = core::kNobody;
    std::uint32_t turns = 0;     // changes of that since the last failure
    bool has_succeeded = false;  // other than by an error that tells the state of the data
    bool is_shared = false;      // several nodes have served it side by side, so it is not for a leader alone

    // The node has stopped doing what its peers still do, so its refusals are not those of a former leader.
    [[nodiscard]] bool is_duty_of(const AtNode& node) const { return is_shared && node.service.served; }
  };

  // `key`: what the request is about; "": that does not matter.
  void on_request(const core::Record& record, const std::string& type_name, std::optional<Exemption> exemption,
                  std::string key = "");
  void on_answer(const core::Record& record);
  // Takes so much off the begin of each outage. Open requests of that age are exempt.
  void excuse(Duration time, core::Instant now);
  // Something has changed, so what was served before no longer shows that it is served now.
  void doubt();
  void begin_overtime(core::Instant now);

  // Each node that was ever asked is in each type.
  [[nodiscard]] const std::map<std::string, OfType>& types() const { return types_; }
  [[nodiscard]] const std::map<Member, Group>& nodes() const { return nodes_; }
  // It has never succeeded; or a fault has come, and until then each node had refused most of these requests.
  [[nodiscard]] bool is_mostly_refused(const OfType& type) const;
  [[nodiscard]] std::uint64_t judged() const { return judged_; }
  [[nodiscard]] const Skipped& skipped() const { return skipped_; }

 private:
  struct Request {
    OfType* type;
    Member node;
    core::Instant begin;
    std::optional<Exemption> exemption;
    std::string key, body;
    std::shared_ptr<const Failed> failed{};
  };

  enum class Habits : std::uint8_t { unknown, counted, known };  // they count from the first service to the next fault

  void count_habit(OfType& type, AtNode& node, const core::Record& answer, const Request& request);
  void add(Group& group, const Request& request, std::optional<core::Instant> served, std::uint64_t least_failures);
  void each_group(const auto& visit);

  std::map<std::string, OfType> types_;
  std::map<Member, Group> nodes_;
  std::map<core::EventId, Request> open_;
  std::uint64_t judged_ = 0;
  Skipped skipped_;
  Habits habits_ = Habits::unknown;
  bool overtime_ = false;
};

// A rare type of request may fail twice in a row by chance, and far apart.
constexpr std::uint64_t kLeastFailures = 3;

}  // namespace sim
