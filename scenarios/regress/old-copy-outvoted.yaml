# yaml-language-server: $schema=../schema.json
#
# The leader's disk loses its last moment, and it restarts at once. n2 lacks those events too, and its promise comes first.
# Only n1 has them.
version: 1
name: old-copy-outvoted
description: After a start, a claimant awaits all promises and takes the best log.
duration: 30s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 20/s, from: n1, start: 8010ms, stop: 8150ms, clients: 0}
faults:
  - {at: 1ms, link: {from: n1, to: n3, latency: 100ms}}
  - {at: 7900ms, crash: n2, until: 8500ms}
  - {at: 8s, disk: {node: n3, fault: rollback}}
  - {at: 8400ms, crash: n3, until: 8500ms}
  - {at: 8400ms, crash: n1, until: 8500ms}
expect:
  delivered: all
