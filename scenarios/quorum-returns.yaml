# yaml-language-server: $schema=schema.json
#
# As in below-quorum.yaml three of five nodes crash and the group halts. After 15 s the three restart.
# n1 and n2 have accepted events all the time and written each to disk first. Now a quorum agrees on the best log, the
# numbers go on where they stopped, and the waiting events get theirs.
# The original systems could only number events without the others (and contradict them later), or refuse all events.
# Look at: there is no `commit` record from 20 s to 35 s; all 860 events are acknowledged, none twice.
version: 1
name: quorum-returns
description: A group without a quorum halts; when the quorum returns, all accepted events are delivered.
duration: 65s

nodes: 5

workload:
  - {submit: 20/s, from: [n1, n2], start: 2s, stop: 45s, chain: 2, clients: 0}

faults:
  - {at: 10s, crash: n5}
  - {at: 15s, crash: n4}
  - {at: 20s, crash: n3}
  - {at: 35s, restart: crashed}

expect:
  final_leader: n5
  leader_within: 4s
  delivered: all
  at_least: {ack: 860, restart: 3}
