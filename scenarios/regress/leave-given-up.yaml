# yaml-language-server: $schema=../schema.json
#
# n1 asks to leave, and restarts before the leader has heard of that. Its old requests come by way of n2, which has heard
# nothing newer. The heartbeats of n1 tell the leader that it stays.
version: 1
name: leave-given-up
description: A member that has restarted does not leave on its earlier request.
duration: 30s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {leave: n1, at: 10s}
messages:
  - {from: n1, to: n2, type: LEAVE, nth: 1, at: 20s}
  - {from: n1, to: n2, type: LEAVE, nth: 2, at: 20500ms}
faults:
  - {at: 3s, cut: {from: n1, to: n3, both: true}, until: 14s}
  - {at: 11s, crash: n1, for: 3s}
  - {at: 13s, link: {from: n1, to: n2, loss: 100%}}
expect:
  at_most: {leave: 1}
