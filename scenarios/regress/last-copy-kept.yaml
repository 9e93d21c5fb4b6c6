# yaml-language-server: $schema=../schema.json
#
# n3 returns after the others have given up on it, and have given the numbers of its events to others. It has restarted, and
# still knows what it has delivered. So it keeps its log, and never takes over.
version: 1
name: last-copy-kept
description: No member replaces entries that it has delivered.
duration: 60s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 2/s, from: n3, start: 2s, stop: 12s, clients: 0}
  - {submit: 4/s, from: n2, start: 28s, stop: 38s, clients: 0}
faults:
  - {at: 5s, crash: n2, until: 15s}
  - {at: 8s, disk: {node: n1, fault: rollback}}
  - {at: 13s, crash: n1, until: 15s}
  - {at: 13s, crash: n3, until: 40s}
expect:
  violations: [durability, prefix_agreement, honesty]
  tolerated: [bully, liveness, progress]
  final_leader: n2
