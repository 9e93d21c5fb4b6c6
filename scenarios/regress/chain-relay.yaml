# yaml-language-server: $schema=../schema.json
#
# As bridge-relay, with more hops: the relay must be the neighbour from which the newest beat came first.
version: 1
name: chain-relay
description: Only neighbours hear each other; the highest node that hears a quorum leads, the chain relays.
duration: 60s

nodes: 5

workload:
  - {submit: 20/s, from: all, start: 2s, stop: 45s, chain: 3, clients: 0}

faults:
  - {at: 18s, cut: {from: n1, to: [n3, n4, n5], both: true}}
  - {at: 18s, cut: {from: n2, to: [n4, n5], both: true}}
  - {at: 18s, cut: {from: n3, to: n5, both: true}}

expect:
  final_leader: n4
  leader_within: 6s
  delivered: all
  at_least: {ack: 860}
