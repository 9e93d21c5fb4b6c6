# yaml-language-server: $schema=../schema.json
#
# Only the leader n4 gets the claim of n5, and both are cut off. The others are excused for one election and no longer.
version: 1
name: cut-off-for-good
description: Followers replace a leader that was cut off as it stepped down.
duration: 30s
nodes: 5
network:
  default: {latency: 1ms, loss: 0%}
workload:
  - {submit: 2/s, from: n1, stop: 15s, clients: 0}
faults:
  - {at: 0s, crash: n5, for: 4s}
  - {when: {kind: send, type: PROMISE, node: n4}, isolate: [n4, n5]}
messages:
  - {from: n5, to: n1, type: CLAIM, nth: 1, drop: true}
  - {from: n5, to: n2, type: CLAIM, nth: 1, drop: true}
  - {from: n5, to: n3, type: CLAIM, nth: 1, drop: true}
expect:
  final_leader: n3
