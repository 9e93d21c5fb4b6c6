// Finds the nodes of a live group, for commands that talk to them.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "net/member/node_options.hpp"
#include "net/secure/credentials.hpp"
#include "tools/live/remote/address_probes.hpp"

namespace tools {

// The nodes that the options name, or else those that announce themselves within a few seconds; and the members that
// these know. So one address is enough. A command keeps to the first group that it meets: another founding may have the
// same name, and run at the address of a member.
class NodeList {
 public:
  using Endpoint = boost::asio::ip::tcp::endpoint;

  // Warns of names that are unknown. Throws BadInput if all are, or if none is known in time.
  explicit NodeList(const ContactOptions& contact, core::Duration patience = core::Duration::s(60));

  [[nodiscard]] const std::vector<Endpoint>& all() const { return all_; }
  [[nodiscard]] std::size_t size() const { return all_.size(); }
  [[nodiscard]] bool empty() const { return all_.empty(); }
  // Each in turn; names are looked up again meanwhile. A member's address that has never answered is passed over while
  // it stays silent. REQUIRES: not empty.
  Endpoint next();
  // Something listens there, so its name needs no address of the other family.
  void on_reached(const Endpoint& node);
  // Takes the members from an answer to STATUS. Others are dropped if that node follows a leader.
  // Returns why the command must not use that node; empty: it may.
  std::string learn(const net::Json& status);
  // Both are false while either group's id is unknown.
  [[nodiscard]] bool is_of_same_group(const net::Json& status) const;
  [[nodiscard]] bool is_of_other_group(const net::Json& status) const;
  // For a command that has met its group in an earlier run.
  void keep_to(std::string group_id) { group_id_ = std::move(group_id); }
  // True once a second. A command that stays connected then asks for the status: all members may be replaced meanwhile.
  bool wants_status();

 private:
  void update();
  bool is_silent(const Endpoint& node);

  net::HostNames named_;
  std::vector<Endpoint> members_, all_;
  std::set<Endpoint> reached_;
  std::unique_ptr<AddressProbes> probes_;  // null until one is needed
  std::string group_id_;                   // empty: not known yet
  std::size_t next_ = 0;
  core::Instant status_due_;
};

// Of one of the `peers` in an answer to STATUS.
std::optional<NodeList::Endpoint> address_of(const net::Json& peer);

// With what the command shows that it belongs to the group; null: with --insecure. Throws BadInput.
std::unique_ptr<net::Credentials> credentials_of(const ContactOptions& contact);

// The same, but null without --key: clients need none.
std::unique_ptr<net::Credentials> named_key_of(const ContactOptions& contact);

// For stderr, if the list is empty.
std::string none_found(const ContactOptions& contact);

}  // namespace tools
