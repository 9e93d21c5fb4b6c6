# yaml-language-server: $schema=schema.json
#
# As in the original systems there is no quorum: a leader alone numbers and delivers events. In a partition n1 and n2
# are on one side. n5 goes on leading its side, and n2, the highest node there, leads the other.
# Both give the same numbers to different events, deliver them and acknowledge them. After the partition n3, n4 and n5
# adopt the log of n2, whose epoch is later, and drop entries that they have delivered. Then n5 takes over again.
# This is a demonstration: it passes only if the invariants under `violations` are violated, and no others but those
# under `tolerated`. split-brain-quorum.yaml has the same partition with quorums: there nothing is violated.
# Look at: `prefix_agreement`: the first number at which the two sides differ; `durability`: events that were
# acknowledged and lost their number; `liveness`: events that one side never delivers.
version: 1
name: split-brain
description: Without quorums both sides of a partition have a leader and number events, and invariants are violated.
duration: 60s

nodes: 5
group: {quorum: none}

workload:
  - {submit: 20/s, from: all, start: 2s, stop: 38s, chain: 3, clients: 0}

faults:
  - {at: 10s, partition: [[n1, n2], [n3, n4, n5]], for: 12s}

expect:
  violations: [prefix_agreement, durability, liveness]
  tolerated: [no_gap, integrity, fifo, causal, monotone, bully, epoch_leader]   # without a quorum, two nodes can win one epoch
