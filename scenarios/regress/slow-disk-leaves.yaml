# yaml-language-server: $schema=../schema.json
#
# Each LEAVE of n3 waits for its disk, and its probes do not. That does not make the LEAVE an old one.
version: 1
name: slow-disk-leaves
description: A member with a slow disk can leave.
duration: 90s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 10/s, stop: 90s, clients: 0}
  - {leave: n3, at: 30s}
faults:
  - {at: 10s, disk: {node: n3, fault: slow, latency: 1s}}
expect:
  invariants: [membership]
