# yaml-language-server: $schema=../schema.json
#
# When a whole message of own events was lost, a repeat took the oldest event only: one event per round trip.
version: 1
name: outbox-one-by-one
description: Four nodes split in half; no side may lead, and after the healing everything is delivered.
duration: 48s

nodes: 4

workload:
  - {submit: 20/s, from: all, start: 2s, stop: 38s, chain: 3, clients: 0}

faults:
  - {at: 10s, partition: [[n1, n2], [n3, n4]], for: 20s}

expect:
  final_leader: n4
  leader_within: 5s
  delivered: all

