// Prints the delivered events of a group in their order, without gaps. It reads from one node at a time, and goes on at
// the next one when that fails, has no leader, is stalled, lacks the next event, or has another history.
#pragma once

#include <map>

#include "tools/base/exit_code.hpp"
#include "tools/live/remote/cursor.hpp"
#include "tools/live/remote/find_nodes.hpp"
#include "tools/live/remote/line_socket.hpp"

namespace tools {

struct TailOptions {
  ContactOptions contact;
  core::Seq from = 0;  // 0: the oldest that any member has
  std::uint64_t count = UINT64_MAX;
  std::string cursor;  // the file of the Cursor; "": none
};

class Consumer {
 public:
  using Endpoint = boost::asio::ip::tcp::endpoint;
  // Both throw BadInput if the cursor cannot be read or written. REQUIRES: there are nodes.
  Consumer(const TailOptions& options, NodeList nodes);
  ExitCode run();

 private:
  // A member that lacks the next event.
  struct Gone {
    Endpoint node;
    core::Seq next = 0;  // the first one after it that it has
  };

  [[nodiscard]] bool goes_on() const;
  [[nodiscard]] bool is_gone_at_all_voters() const;
  [[nodiscard]] Gone nearest_gone() const;
  void choose_oldest();
  std::string read_from(const Endpoint& node);  // returns why it has stopped
  bool print(const net::Json& events);          // false: they are not the next ones
  // These return why the node is given up; empty: it is not.
  std::string greet();
  std::string compare_previous();
  std::string on_gone(const Endpoint& node, const net::Json& answer);
  std::string other_history(const std::string& why);

  const TailOptions& options_;
  NodeList nodes_;
  LineSocket socket_;
  Cursor cursor_;
  std::string group_id_;                      // of the present node
  bool has_diverged_ = false;                 // that node: its history is not the group's
  std::size_t turn_ = 0;                      // counts the nodes that were tried
  std::optional<std::size_t> differs_since_;  // the turn in which one had another history; none has fitted since
  std::uint64_t left_;
  std::string member_;                        // the place of the present node
  std::vector<std::string> voters_;           // their places
  std::map<std::string, Gone> gone_;          // by place
  std::size_t gone_since_ = 0;                // the turn in which the first of those has answered
  std::optional<Endpoint> has_oldest_;        // without --from: the node at which to begin, since none has event 1
  std::map<Endpoint, std::string> problems_;  // as told since the last event
  bool answered_ = false;                     // by any node, ever
};

}  // namespace tools
