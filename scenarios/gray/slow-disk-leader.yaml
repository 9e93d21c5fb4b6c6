# yaml-language-server: $schema=../schema.json
#
# From 10 s on a sync of the leader takes 1 s; the disks of the others are fast. The leader notices that it stalls all the
# time and says so in its heartbeats. n4 claims while n5 still leads, so there is no time without a leader. n5 does not take
# the lead back before its disk has been well for some time.
version: 1
name: slow-disk-leader
description: The leader's disk turns slow; the next node relieves it, and nobody is without a leader meanwhile.
duration: 60s

nodes: 5

timing: {election_timeout: 2s, hold_timeout: 1s}

network:
  default: {latency: 1ms, loss: 0%}

workload:
  - {submit: 20/s, from: [n1, n2, n3, n4], start: 2s, stop: 59s}

faults:
  - {at: 10s, disk: {node: leader, fault: slow, latency: 1s}}

expect:
  settle: 6s
  tolerated: [bully, liveness]
  final_leader: n4
  leader_within: 4s
  delivered: all
