# yaml-language-server: $schema=../schema.json
#
# One leader after another can send nothing any more. Each epoch that was claimed in vain doubles the time that a
# claimant gets, so n1 to n5 would wait 4.5 s for n6. They suspect it after 1.8 s, and the time that they gave it ends.
version: 1
name: claimant-is-gone
description: Nobody waits for a claimant that it suspects.
seed: 2
duration: 10s
nodes: 8
timing: {heartbeat_interval: 238ms, detector: fixed, fixed_timeout: 1833ms, answer_timeout: 561ms, election_timeout: 3099ms}
network:
  default: {latency: 1ms..10ms, loss: 0%}
workload:
  - {event: a, from: n1, at: 0s}
faults:
  - {at: 500ms, isolate: n3, for: 500ms}
  - {at: 570ms, cut: {from: n8, to: [n3, n1, n2, n4, n5, n6, n7]}}
  - {at: 1260ms, cut: {from: n7, to: [n3, n1, n2, n4, n5, n6]}}
  - {at: 2960ms, cut: {from: n6, to: [n3, n1, n2, n4, n5]}}
expect:
  settle: 9297ms
  invariants: all
