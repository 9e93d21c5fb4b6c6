# yaml-language-server: $schema=../schema.json
#
# n2 and n3 are down when the group is asked to remove n1, which is dead for good. So only n4 knows of the request. When the
# others are back, it leads, and no LEAVE comes from any other node: it has to remove n1 itself.
version: 1
name: remove-by-leader
description: A leader removes the members that it was itself asked to remove.
duration: 50s
nodes: 4
workload:
  - {submit: 10/s, from: n4, start: 2s, stop: 40s, clients: 0}
faults:
  - {at: 10s, crash: n1}
  - {at: 15s, crash: [n2, n3], for: 2s}
  - {at: 16s, remove: n1}
  - {at: 30s, crash: n2}
expect:
  final_leader: n4
  delivered: all
  at_least: {ack: 370}
