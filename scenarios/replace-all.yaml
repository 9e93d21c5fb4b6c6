# yaml-language-server: $schema=schema.json
#
# New machines replace old ones: one joins, one leaves, three times. In the end none of the first members is left, and
# the group has never stopped. The events from the beginning are part of the snapshot that new nodes get.
# Only one node at a time gains or loses its vote, so a quorum before and a quorum after a change always have a voter in
# common. No change can split the group into two.
# Look at: who votes, in the entries of type `voters_changed`; n6 never delivers number 1, because its snapshot contains
# it.
version: 1
name: replace-all
description: All first members are replaced by new nodes, one by one, while the group goes on ordering events.
duration: 65s

nodes: 6
group: {snapshot_every: 100}

workload:
  - {submit: 40/s, from: all, start: 2s, stop: 46s, chain: 3}
  - {join: n4, at: 13s}
  - {leave: n1, at: 16s}
  - {join: n5, at: 20s}
  - {leave: n2, at: 24s}
  - {join: n6, at: 28s}
  - {leave: n3, at: 32s}

expect:
  final_leader: n6
  leader_within: 1500ms
  delivered: all
  at_least: {leave: 3, snapshot: 3, ack: 950}
