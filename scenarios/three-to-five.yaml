# yaml-language-server: $schema=schema.json
#
# A group of three tolerates one crash. Two more nodes join, one after another, and now the group tolerates two: at 25 s
# and 30 s two of the first three crash for good, and n3, n4 and n5 go on.
# This proves that the new nodes vote: two of the first three have crashed, so without the new votes no node could lead.
# Look at: two entries of type `voters_changed`; n5 leads after it has joined, and stays leader after both crashes.
version: 1
name: three-to-five
description: Two nodes join three; then two of the first three crash, and the group goes on with the new votes.
duration: 60s

nodes: 5

workload:
  - {submit: 20/s, from: [n2, n3, n4, n5], start: 2s, stop: 28s, chain: 3}   # what only n2 has at its crash is lost
  - {submit: 20/s, from: [n3, n4, n5], start: 28s, stop: 42s, chain: 3}
  - {join: n4, at: 8s}
  - {join: n5, at: 12s}

faults:
  - {at: 25s, crash: n1}
  - {at: 30s, crash: n2}

expect:
  final_leader: n5
  leader_within: 2s
  delivered: all
  at_least: {crash: 2, ack: 560}
