# yaml-language-server: $schema=../schema.json
#
# The disk of n3 stalls. That of n2 is too near a stall for n2 to relieve the leader, so n2 must let n1 do it. Later it
# takes over by its rank.
version: 1
name: middling-disk
description: A node that would not relieve the leader does not keep a lower one from it.
duration: 100s
nodes: 3
network:
  transport: tcp
  default: {latency: 30ms, loss: 0%}
workload:
  - {submit: 5/s}
faults:
  - {at: 7s, disk: {node: n2, fault: slow, latency: 180ms}}
  - {at: 9s, disk: {node: n3, fault: slow, latency: 1ms..600ms}}
expect:
  leader_changes: 2
