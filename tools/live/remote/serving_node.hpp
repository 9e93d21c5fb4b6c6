// A connection to a node that follows a leader, for commands that ask and wait for the answer.
#pragma once

#include "core/client/reply.hpp"
#include "tools/live/remote/find_nodes.hpp"
#include "tools/live/remote/line_socket.hpp"

namespace tools {

core::NodeReport report_in(const net::Json& status);
// As a clause that follows the address of the node.
const char* text_of(core::Trouble trouble);
// Why events would have to wait at the node with this status, as a clause that follows its address; empty: it serves.
std::string why_not_serving(const net::Json& status);

class ServingNode {
 public:
  // Throws BadInput.
  ServingNode(const ContactOptions& contact, core::Duration timeout);

  // Connects to the next such node, and returns its status. Nothing: the time is over, or all nodes refuse this client.
  std::optional<net::Json> next();
  // See LineSocket::ask().
  net::Json ask(const net::Json& request, core::Duration patience);

  [[nodiscard]] core::Duration time_left() const;
  [[nodiscard]] std::size_t nodes() const { return nodes_.size(); }
  [[nodiscard]] bool is_denied() const { return !socket_.denial().empty(); }
  // What was wrong last, for people.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  NodeList nodes_;
  LineSocket socket_;
  core::Instant end_;
  std::string address_, problem_;
  std::size_t tried_ = 0;
  bool reached_ = false;  // what a node has said tells more than that another one is down
};

}  // namespace tools
