# yaml-language-server: $schema=../schema.json
#
# As last-copy-kept.yaml, but the others have dropped the entries, and send a snapshot. It tells where each epoch begins.
version: 1
name: last-copy-kept-from-a-snapshot
description: No snapshot replaces entries that a member has delivered.
duration: 60s
nodes: 3
group: {snapshot_every: 7}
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
