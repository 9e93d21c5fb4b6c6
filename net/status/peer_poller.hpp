// Asks the other members for their status, as the command `status` does. One that is slow to answer does not delay the
// others.
#pragma once

#include <functional>
#include <map>
#include <memory>

#include "core/base/member_set.hpp"
#include "core/base/time.hpp"
#include "core/json/json.hpp"
#include "net/client/line_call.hpp"
#include "net/discovery/membership.hpp"
#include "net/port/lifetime_token.hpp"

namespace tools {

class PeerPoller {
 public:
  // `on_answer` is called after each answer or failure. REQUIRES: io outlives the poller.
  PeerPoller(boost::asio::io_context& io, std::function<void()> on_answer, net::Credentials* credentials = nullptr)
      : io_{io}, on_answer_{std::move(on_answer)}, credentials_{credentials} {}

  // Asks all members with a known address, but those that have not answered the last request yet. An answer counts
  // only from that very member, in the group with this id; an empty id fits any group.
  void poll(const net::Membership& membership, const std::string& group_id, core::Member self,
            const core::MemberSet& former = {});
  // Its last answer: {"said":{...},"since_ms":12,"took_us":340,"trouble":null}. If it does not answer, `said` is null,
  // `trouble` has the reason, and `since_ms` tells for how long. Null as a whole: there is no result yet.
  [[nodiscard]] net::Json about(core::Member member, core::Instant now) const;
  // All of that answer; null: it does not answer. Valid until the next result.
  [[nodiscard]] const net::Json* answer_of(core::Member member, core::Instant now) const;

 private:
  struct Peer {
    bool pending = false;        // a request has no result yet
    core::Instant asked, since;  // since: of its last answer, or of the first request that failed after it
    core::Duration round_trip;
    std::string id, group_id;  // of whom it has asked
    net::Json status;          // null: it does not answer
    std::string problem;       // why it does not answer
  };

  void on_result(core::Member member, const net::LineCall::Answer& answer);

  boost::asio::io_context& io_;
  std::function<void()> on_answer_;
  net::Credentials* credentials_;
  std::map<core::Member, Peer> peers_;
  net::LifetimeToken lifetime_;
};

// The part of a member's status that the live page shows of it.
net::Json summary_of(const net::Json& status);

}  // namespace tools
