# yaml-language-server: $schema=../schema.json
#
# n1 gets the log from n2, and its only ACK is lost. The group is idle, so the leader would never learn that it has caught up.
version: 1
name: join-after-lost-ack
description: A learner repeats its acknowledgement when it asks for a vote.
duration: 35s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
faults:
  - {at: 0s, remove: n1}
  - {at: 0s, disk: {node: n1, fault: corrupt}}
  - {at: 2s, cut: {from: n2, to: n3}, for: 1s}
  - {at: 2100ms, restart: n1}
expect:
  invariants: [membership]
