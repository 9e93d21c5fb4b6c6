# yaml-language-server: $schema=schema.json
#
# The same nodes, events and partition as in split-brain.yaml, but a quorum of three decides.
# n1 and n2 are no quorum: they accept events and keep them, but number and deliver nothing. After the partition they
# get the entries that they missed, and their own events get the next numbers.
# Look at: every invariant holds, and all 720 events are acknowledged. The price: clients of n1 and n2 get no answer for
# 12 s. A system cannot be both consistent and available on both sides of a partition (the CAP theorem).
version: 1
name: split-brain-quorum
description: "The same partition as in split-brain, with quorums: the smaller side waits, and no invariant is violated."
duration: 60s

nodes: 5

workload:
  - {submit: 20/s, from: all, start: 2s, stop: 38s, chain: 3, clients: 0}

faults:
  - {at: 10s, partition: [[n1, n2], [n3, n4, n5]], for: 12s}

expect:
  invariants: [prefix_agreement, no_gap, integrity, fifo, causal, durability, epoch_leader, monotone, bully, liveness]
  final_leader: n5
  leader_within: 2s
  delivered: all
  at_least: {ack: 710}
