# yaml-language-server: $schema=../schema.json
#
# quorum: none. After the healing n5 never took over: its own commit, beyond the log of the lower leader, made it think
# that it lagged behind.
version: 1
name: split-brain-stuck
description: Without a quorum both sides of a partition lead and number events; the invariants tell what falls.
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
  final_leader: n5
