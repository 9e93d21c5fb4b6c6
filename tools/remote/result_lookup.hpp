// A node that catches up by a snapshot acknowledges the events in it without their results. The other nodes have
// applied those events, and answer a repetition with the result of the original.
#pragma once

#include <set>

#include "tools/remote/find_nodes.hpp"
#include "tools/remote/line_socket.hpp"

namespace tools {

class ResultLookup {
 public:
  ResultLookup(const NodeList& nodes, const LineSocket& main_socket, core::Duration timeout)
      : nodes_{nodes}, socket_{main_socket.another()}, timeout_{timeout} {}

  // Repeats a numbered request that `lacking` has acknowledged. Null: no other node has the result.
  net::Json find(const net::Json& request, const NodeList::Endpoint& lacking);
  // Until then, a node that has failed once is not asked again: each repetition adds a rejection to the log.
  void reset();

 private:
  bool connect_to_next();

  const NodeList& nodes_;
  LineSocket socket_;
  const core::Duration timeout_;
  std::set<NodeList::Endpoint> tried_;
};

}  // namespace tools
