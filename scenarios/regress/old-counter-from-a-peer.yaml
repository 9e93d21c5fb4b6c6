# yaml-language-server: $schema=../schema.json
#
# n1 restarts and learns of the leader from an ORDER, which has no heartbeat counter. Then the leader stops.
version: 1
name: old-counter-from-a-peer
description: The first counter that a peer reports is no sign of life.
seed: 65
duration: 20s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 50/s, from: n2, start: 2s, stop: 15s}
faults:
  - {at: 5s, crash: n1}
  - {at: 10221ms, restart: n1}
  - {at: 10288ms, pause: n3, for: 5s}
expect:
  leader_within: 2500ms
