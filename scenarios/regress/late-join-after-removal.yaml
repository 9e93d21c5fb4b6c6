# yaml-language-server: $schema=../schema.json
#
# n3 gets a vote, is removed, and stops. Only then does a copy of its JOIN reach the leader. If that obeyed it, the group
# would count a voter that is gone, and knows nothing of its vote.
version: 1
name: late-join-after-removal
description: A JOIN that arrives after the removal of its sender gives that no vote again.
duration: 15s
nodes: 4
network:
  default: {latency: 100us, loss: 0%}
workload:
  - {leave: n3, at: 3s}
  - {join: n3, at: 5s}
messages:
  - {from: n3, to: n4, type: JOIN, nth: 1, copy: 8s}
faults:
  - {at: 7s, remove: n3}
expect:
  at_most: {order: 4}  # the epoch begins, and the voters change three times
