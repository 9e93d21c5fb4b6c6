# yaml-language-server: $schema=../schema.json
#
# Late ACKs of n3 set a timer of n5 to a time in the past. It is overdue at once, though n5 has not been asleep.
version: 1
name: far-follower
description: A distant follower does not make the leader seem to stall.
seed: 5
duration: 30s
nodes: 5
network:
  loss: 0%
  links: [{from: n3, both: true, latency: 1s..1500ms}]
workload:
  - {submit: 1/s, from: n1, start: 3s, stop: 25s, clients: 0}
expect:
  invariants: all
  leader_at: {15s: n5, 20s: n5, 29s: n5}
