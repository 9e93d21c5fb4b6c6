# yaml-language-server: $schema=../schema.json
#
# n1 sends heartbeats while it copies its state, but cannot vote yet. Without n2, the leader would need n1 for a quorum,
# and step down; n1 needs a leader to finish. So the removal must wait until n1 has recovered.
version: 1
name: remove-during-recovery
description: A removal waits while the voters that would be left need a member that recovers.
duration: 90s
nodes: 3
network: {latency: 5ms, loss: 0%, links: [{from: all, to: n1, bandwidth: 4Mbit}]}
workload:
  - {submit: 10/s, size: 20000, from: n3, stop: 20s, clients: 0}
  - {submit: 1/s, from: n3, start: 20s, clients: 0}
faults:
  - {at: 22s, disk: {node: n1, fault: corrupt}}
  - {at: 22s, crash: n1, for: 1s}
  - {at: 25s, remove: n2}
expect: {delivered: all}
