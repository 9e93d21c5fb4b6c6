#include "sim/scenario/invariants.hpp"

namespace sim {

const std::vector<InvariantRule>& invariants() {
  static const std::vector<InvariantRule> all{
      {"epoch_leader",
       "No epoch has two leaders. A candidate needs the promises of a quorum, and a node promises an epoch to one "
       "candidate only."},
      {"prefix_agreement", "No two nodes deliver different events at the same sequence number."},
      {"no_gap",
       "Each node delivers the sequence numbers 1, 2, 3 and so on without a gap. After a restart it continues where "
       "its surviving state ends."},
      {"integrity",
       "An event has one sequence number, is delivered at most once by each node, and only if it was submitted. A "
       "request that is answered as ordered, or as a repetition, is in the order once."},
      {"fifo", "The events of one node are delivered in the order in which they were submitted."},
      {"causal", "An event is delivered after all events that it depends on."},
      {"durability", "An acknowledged event is never lost and keeps its sequence number."},
      {"monotone", "The epoch of a node never goes back, and neither does its commit number while it runs."},
      {"bully",
       "When there has been no disturbance for a while, the leader is the highest running node of the side that has a "
       "quorum. Any leader will do while that node catches up, or while a link is lossy or a link or disk is slow."},
      {"liveness",
       "When there has been no disturbance for a while, a connected majority is never without a leader for longer "
       "than one election (`expect.settle` beside a slow or lossy link or disk), and delivers every event that was "
       "submitted to it. A minority with bad links is left out."},
      {"progress",
       "While a quorum of voters is well (running, connected, with disks and links that are fast enough), the events "
       "that its members accept are acknowledged within a second, not counting exempt time."},
      {"stability",
       "While a quorum of voters is well, at most two terms begin within 16 election timeouts. Terms do not count for "
       "a while after a load starts or stops, or a disturbance of the leader, a higher node or the quorum."},
      {"no_double_dispatch", "An ambulance serves one crash at a time, in the view of every node."},
      {"beds", "A hospital never promises more beds than it has."},
      {"workflow_order",
       "A crash is reported, gets an ambulance, then a hospital, and goes on step by step until it is completed once. "
       "Each step depends on the one before it."},
      {"no_conflicting_green", "Two crossing approaches of an intersection are never green at the same time."},
      {"yellow_time", "A light is yellow for its full time after green, and then all lights are red for theirs."},
      {"no_starvation",
       "When there has been no disturbance for a while, every approach whose node can reach a quorum turns green "
       "within two cycles."},
      {"linearizable",
       "The key-value store gives the results of a single store that applies one operation after another. A read sees "
       "every write that was acknowledged before the read was submitted, at any node."},
      {"honesty",
       "Only messages of a liar are refused as lies: correct nodes never contradict each other. Judged even if it is "
       "not listed."},
      {"membership",
       "A member loses its vote only on a request, which is good for one vote; one for a removal expires. It stops "
       "only "
       "when its vote is gone and its events are decided. In a settled majority, a join, leave or removal completes "
       "within `election_timeout`, `hold_timeout` and 16 syncs."}};
  return all;
}

}  // namespace sim
