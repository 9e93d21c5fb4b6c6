# yaml-language-server: $schema=../schema.json
#
# As bridge-relay, in a ring, where every node is out of sight of two others.
version: 1
name: ring-relay
description: Everybody hears two neighbours only, in a ring; the leader stays and the ring relays.
duration: 50s

nodes: 5
group: {takeover: never}

workload:
  - {submit: 20/s, from: all, start: 2s, stop: 38s, chain: 3, clients: 0}

faults:
  - {at: 10s, partition: {shape: ring}}

expect:
  final_leader: n5
  leader_within: 2s
  delivered: all
  at_least: {ack: 720, suspect: 10}
