// Asks the members of a group to admit this node, or to note its new address: one after another, until one agrees.
#pragma once

#include <boost/asio/io_context.hpp>
#include <map>
#include <string>
#include <utility>

#include "net/discovery/membership.hpp"
#include "net/member/node_log.hpp"
#include "net/port/lifetime_token.hpp"
#include "net/secure/credentials.hpp"

namespace tools {

constexpr std::string_view kAskTheLeader = "only the leader gives a used place away; ask another";

class AdmissionClient {
 public:
  // `log` gets the reason when a member refuses. REQUIRES: io, self and log outlive this.
  AdmissionClient(boost::asio::io_context& io, std::string group, const net::Peer& self, ThrottledLog& log,
                  net::Credentials* credentials)
      : io_{io}, group_{std::move(group)}, self_{self}, log_{log}, credentials_{credentials} {}

  // Asks the next member; 500 ms after the last, unless that was not there or not the right one. If some have announced
  // themselves, only those are asked.
  void ask(const net::Membership& membership, const std::map<core::Id128, net::Peer>& heard = {});
  // A member has agreed to the last change of address.
  [[nodiscard]] bool agreed() const { return agreed_; }
  [[nodiscard]] const std::string& refusal() const { return refusal_; }  // in the last answer; empty: none
  // True once after a member has agreed: the list of members is about to change.
  bool take_news() { return std::exchange(has_news_, false); }
  void address_changed() { agreed_ = false; }

 private:
  boost::asio::io_context& io_;
  std::string group_;
  const net::Peer& self_;
  ThrottledLog& log_;
  net::Credentials* credentials_;
  std::string refusal_;
  std::size_t requests_ = 0;
  core::Instant asked_{};
  bool agreed_ = true, has_news_ = false;
  net::LifetimeToken lifetime_;
};

}  // namespace tools
