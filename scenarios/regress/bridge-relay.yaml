# yaml-language-server: $schema=../schema.json
#
# Two nodes beyond a bridge picked each other as relay whenever both knew the same beat, so neither was heard again; events sent into the
# cut before it was noticed were repeated only after the back-off, and some causes missed hold_timeout.
version: 1
name: bridge-relay
description: Two pairs hear each other only through one node; it relays, and the leader stays.
duration: 50s

nodes: 5
group: {takeover: never}

workload:
  - {submit: 20/s, from: all, start: 2s, stop: 38s, chain: 3, clients: 0}

faults:
  - {at: 10s, cut: {from: [n1, n2], to: [n4, n5], both: true}}

expect:
  final_leader: n5
  leader_within: 2s
  delivered: all
  at_least: {ack: 720, suspect: 8}
