# yaml-language-server: $schema=../schema.json
#
# n1 leaves, joins again and loses its disk. While it recovers it abstains, as a member that leaves does. Just then its
# first LEAVE reaches the leader.
version: 1
name: late-leave-in-recovery
description: An old request to leave arrives while its sender recovers.
duration: 20s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {leave: n1, at: 2s}
  - {join: n1, at: 6s}
messages:
  - {from: n1, to: n3, type: LEAVE, nth: 1, at: 11020ms}
faults:
  - {at: 10s, disk: {node: n1, fault: corrupt}}
  - {at: 10s, crash: n1, for: 1s}
expect:
  invariants: [membership]
  at_most: {leave: 1}
