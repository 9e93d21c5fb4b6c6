# yaml-language-server: $schema=../schema.json
#
# Only n1 and n3 have the newest events when both fail, and the disk of n1 goes back. n1 and n2 are a quorum, but neither
# has run since, so they wait for n3.
version: 1
name: old-copy-late-witness
description: A group that starts again waits for a missing voter.
duration: 60s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 2/s, from: n3, start: 2s, stop: 12s, clients: 0}
  - {submit: 2/s, from: n2, start: 16s, stop: 30s, clients: 0}
faults:
  - {at: 5s, crash: n2, until: 15s}
  - {at: 8s, disk: {node: n1, fault: rollback}}
  - {at: 13s, crash: n1, until: 15s}
  - {at: 13s, crash: n3, until: 23s}
expect:
  delivered: all
