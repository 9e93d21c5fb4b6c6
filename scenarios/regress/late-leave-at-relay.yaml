# yaml-language-server: $schema=../schema.json
#
# n1 reaches the leader only through n2, so no heartbeat tells the leader that n1 stays. It leaves and joins again. Only
# then does a copy of its first LEAVE reach n2.
version: 1
name: late-leave-at-relay
description: An old request to leave reaches a node that would pass it on.
duration: 25s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {leave: n1, at: 10s}
  - {join: n1, at: 15s}
messages:
  - {from: n1, to: n2, type: LEAVE, nth: 1, copy: 22s}
faults:
  - {at: 3s, cut: {from: n1, to: n3, both: true}}
expect:
  invariants: [membership]
  at_most: {leave: 1}
