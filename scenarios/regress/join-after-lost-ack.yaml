# yaml-language-server: $schema=../schema.json
#
# n1 returns as a learner and gets the log, but its only ACK is lost. The group is idle, so unless n1 repeats that ACK,
# the leader never learns that it has caught up.
version: 1
name: join-after-lost-ack
description: A learner repeats its acknowledgement when it asks for a vote.
duration: 35s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
messages:
  - {from: n1, to: n2, type: JOIN, nth: all, drop: true}   # a relayed JOIN needs no ACK
faults:
  - {at: 0s, remove: n1}
  - {at: 0s, disk: {node: n1, fault: corrupt}}
  - {at: 5s, restart: n1}
  - {when: {kind: send, type: ACK, node: n1, after: 5s}, isolate: n1, for: 100ms}
expect:
  invariants: [membership]
