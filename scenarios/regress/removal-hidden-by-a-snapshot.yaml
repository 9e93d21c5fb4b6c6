# yaml-language-server: $schema=../schema.json
#
# n1 is cut off while n2 is removed and joins again, and then gets a snapshot, which shows neither. Its request is over all
# the same.
version: 1
name: removal-hidden-by-a-snapshot
description: A snapshot ends the open requests for removals.
duration: 30s
nodes: 5
group: {snapshot_every: 20}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 20/s, from: [n3, n4, n5], stop: 15s, clients: 0}
faults:
  - {at: 9900ms, isolate: n1, for: 8s}
  - {at: 10s, remove: n2}
  - {at: 12s, restart: n2}
expect:
  invariants: [membership]
