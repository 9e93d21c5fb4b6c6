# yaml-language-server: $schema=../schema.json
#
# n1 is gone for good, so no quorum can do without n2, whose disk is slow. n3 leads, since its disk is quick: each event
# waits for n2's disk once instead of several times. `bully` asked for n2.
version: 1
name: needed-but-slow
description: A node with a slow disk may be passed over, even where no quorum can do without it.
seed: 2
duration: 16s
nodes: [{name: n1, id: 2}, {name: n2, id: 3}, {name: n3, id: 1}]
timing: {heartbeat_interval: 202ms, answer_timeout: 476ms, election_timeout: 3253ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {event: a, from: n2, at: 2450ms}
  - {event: b, from: n2, at: 2450ms}
  - {event: c, from: n2, at: 3300ms}
  - {event: d, from: n2, at: 3500ms}
  - {event: e, from: n2, at: 4500ms}
faults:
  - {at: 0s, disk: {node: n2, fault: slow, latency: 195ms}}
  - {at: 1s, isolate: n3, for: 3500ms}
  - {at: 6s, crash: n1}
expect:
  settle: 9759ms
  invariants: all
