// Finds a place for a node that asks to join. Unused places come first. After those, and for a newcomer with the name
// of a former member, the leader gives a used one away: only it knows that the member there is not about to get a vote.
#pragma once

#include "net/member/node_runtime.hpp"

namespace tools {

class Admissions {
 public:
  // REQUIRES: all outlive this.
  Admissions(NodeRuntime& runtime, const net::Membership& membership, const net::GroupFile& file)
      : runtime_{runtime}, membership_{membership}, file_{file} {}

  // Submits the event that admits the node, or that has its new address. Returns why that is impossible; empty: it was
  // done.
  std::string admit(const net::Peer& newcomer);
  void on_delivery(const core::Event& event);

 private:
  std::string reuse(const net::Peer& newcomer, core::Member place);
  std::string submit(const core::Submission& admission);

  NodeRuntime& runtime_;
  const net::Membership& membership_;
  const net::GroupFile& file_;
};

}  // namespace tools
