// The part of `progress` for the clients of loads. While a client can reach a member that serves, it must get an answer
// within a deadline, or have a copy wait at a node that the quorum reaches. From there on, the copy is judged.
#pragma once

#include <map>
#include <optional>

#include "sim/judge/deadlines/exempt_members.hpp"
#include "sim/judge/verdict/findings.hpp"

namespace sim {

class UnservedClients {
 public:
  // REQUIRES: everything given outlives it.
  UnservedClients(const QuorumWatch& quorum, const ExemptMembers& exempt, Findings& findings)
      : quorum_{quorum}, exempt_{exempt}, findings_{findings} {}

  void on_request(const core::Record& record);  // or an answer
  void on_copy(const core::Record& submit, EventIndex copy);
  void on_decided(Member node, EventIndex event, core::Instant at);
  void on_copies_gone(Member node, core::Instant at);  // by its crash, or in a snapshot
  void judge(core::Instant until);                     // before the quorum, its exemptions or the links change

 private:
  struct Client {
    Member home = core::kNobody;
    core::Instant judged_until{};
    std::uint64_t open = 0;  // requests
    Duration unserved{};
    std::map<Member, EventIndex> copies{};  // the newest at each node, while it is undecided
  };

  void judge(std::uint32_t number, Client& client, core::Instant until);
  [[nodiscard]] std::optional<Member> serving_member(Member home) const;
  [[nodiscard]] Duration deadline() const;

  const QuorumWatch& quorum_;
  const ExemptMembers& exempt_;
  Findings& findings_;
  std::map<std::uint32_t, Client> clients_;     // by number
  std::map<EventIndex, std::uint32_t> owners_;  // of the clients' `copies`
};

}  // namespace sim
