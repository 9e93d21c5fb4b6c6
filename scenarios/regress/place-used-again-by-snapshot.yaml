# yaml-language-server: $schema=../schema.json
#
# As place-used-again, but n4 is so far away that its snapshot is newer than the log of which the leader has told it.
version: 1
name: place-used-again-by-snapshot
description: A new member in a founder's place stays, though its first snapshot has no vote for it.
duration: 35s
nodes: 4
group: {snapshot_every: 3}
network:
  links:
    - {from: n4, to: [n1, n2, n3], latency: 80ms, both: true}
workload:
  - {submit: 100/s, from: [n1, n2], start: 9s, stop: 13s, clients: 0}
faults:
  - {at: 3s, crash: n4, for: 7s}
  - {at: 5s, remove: n4}
  - {at: 8s, disk: {node: n4, fault: corrupt}}
expect:
  final_leader: n4
