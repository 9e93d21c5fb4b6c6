# yaml-language-server: $schema=../schema.json
#
# n1 restarts and learns of the leader from an ORDER, which has no heartbeat counter. Then the leader stops, just before
# its next heartbeat. n1 gets the old counter from n2, and must give up on the leader as soon as n2 does.
version: 1
name: old-counter-from-a-peer
description: The first counter that a peer reports is no sign of life.
duration: 20s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 50/s, from: n2, start: 2s, stop: 15s, clients: 0}
faults:
  - {at: 5s, crash: n1}
  - {when: &heartbeat {kind: send, type: HEARTBEAT, node: n3, after: 10s}, plus: 450ms, restart: n1}
  - {when: *heartbeat, cut: {from: n2, to: n1}, for: 480ms}
  - {when: {kind: leader, node: n1, after: 10s}, pause: n3, for: 5s}
expect:
  leader_within: 2150ms
