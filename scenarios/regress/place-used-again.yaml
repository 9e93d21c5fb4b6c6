# yaml-language-server: $schema=../schema.json
#
# n4 is removed, and a node with an empty disk takes its place. The log that it recovers has the removal of its predecessor.
version: 1
name: place-used-again
description: A new member stays, though its predecessor in the same place was removed.
duration: 50s
nodes: 4
workload:
  - {submit: 5/s, from: [n1, n2], start: 2s, stop: 30s, clients: 0}
faults:
  - {at: 5s, crash: n4, for: 20s}
  - {at: 6s, remove: n4}
  - {at: 10s, disk: {node: n4, fault: corrupt}}
expect:
  final_leader: n4
