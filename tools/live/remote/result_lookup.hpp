// A node that catches up by a snapshot acknowledges the events in it without their results. The other nodes have
// applied those events, and answer a repetition with the result of the original.
#pragma once

#include <set>

#include "tools/live/remote/find_nodes.hpp"
#include "tools/live/remote/line_socket.hpp"

namespace tools {

class ResultLookup {
 public:
  ResultLookup(const NodeList& nodes, const LineSocket& main_socket, core::Duration timeout)
      : nodes_{nodes}, socket_{main_socket.another()}, timeout_{timeout} {}

  // Both return an answer with a result, or null if no node gives one.
  // Repeats a numbered request that `lacking` has acknowledged.
  net::Json find(const net::Json& request, const NodeList::Endpoint& lacking);
  // Submits a read as a new event.
  net::Json read_again(const net::Json& request);
  // Until then, a node that has failed once is not asked again: each repetition adds a rejection to the log.
  void reset();

 private:
  net::Json ask_in_turn(const net::Json& request);
  bool connect_to_next();

  const NodeList& nodes_;
  LineSocket socket_;
  const core::Duration timeout_;
  std::set<NodeList::Endpoint> tried_;
};

}  // namespace tools
