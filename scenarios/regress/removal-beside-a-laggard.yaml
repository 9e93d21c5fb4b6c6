# yaml-language-server: $schema=../schema.json
#
# n1 is still fetching 10 MB when the group is to remove n2. Without n2, nothing would commit until n1 has them all.
version: 1
name: removal-beside-a-laggard
description: A removal waits for a member that the new quorum needs.
duration: 70s
nodes: 3
group: {snapshot_every: 100}
network:
  default: {latency: 5ms, loss: 0%}
  links:
    - {to: n1, bandwidth: 2Mbit}
workload:
  - {submit: 100/s, size: 10kB, kv_keys: 1000, kv_fill: true, from: [n2, n3], start: 3s, stop: 14s, clients: 0}
  - {submit: 5/s, from: n3, start: 15s, clients: 0}
faults:
  - {at: 2s, crash: n1, for: 18s}
  - {at: 22s, remove: n2}
expect:
  leader_changes: 0
