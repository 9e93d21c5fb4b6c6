# yaml-language-server: $schema=schema.json
#
# Five nodes in three regions, with users in Europe. The leader is in the east, until that is cut off for ten seconds;
# then the west and Europe form the quorum.
# Try `from: east`: those clients are on the wrong side, wait five seconds, and then move to another region.
# Look at: the median of the clients' waits, which is two round trips between regions, and the p99, which is the
# failover.
version: 1
name: three-regions
description: A group in three regions loses the one that leads; the clients in another wait only for the failover.
duration: 50s

nodes: 5

network:
  default: {latency: 500us, loss: 0%}
  regions: {east: [n4, n5], west: [n2, n3], europe: n1}
  links:
    - {from: east, to: west, round_trip: 70ms}
    - {from: east, to: europe, round_trip: 90ms}
    - {from: west, to: europe, round_trip: 150ms}

workload:
  - {submit: 10/s, from: europe, clients: 5, start: 3s, stop: 33s}

faults:
  - {at: 10s, partition: east | west europe, for: 10s}

expect:
  leader_at: {9s: n5, 19s: n3}
  final_leader: n5
  delivered: all
  at_least: {ack: 300}
  at_most: {reject: 0}
