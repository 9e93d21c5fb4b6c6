# yaml-language-server: $schema=../schema.json
#
# n1 leaves and joins again. Only then does its first LEAVE reach the leader, which must not remove it once more.
version: 1
name: late-leave
description: A request to leave arrives after the member has joined again.
duration: 15s
nodes: 2
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {leave: n1, at: 2s}
  - {join: n1, at: 6s}
messages:
  - {from: n1, to: n2, type: LEAVE, nth: 1, at: 11s}
expect:
  invariants: [membership]
  at_most: {leave: 1}
