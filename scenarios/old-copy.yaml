# yaml-language-server: $schema=schema.json
#
# While n2 is down, an operator puts back a backup of its disk. The copy is sound, each checksum is right, and yet it is
# wrong: it lacks promises and entries that n2 has confirmed since. The others have seen these, so n2 drops the copy
# (`forgot: true` in its `restart` record), and recovers from the others before it votes again.
# A node that trusts such a copy votes twice in one epoch, or helps to elect a leader without committed events. Later the
# same happens to the leader.
# Look at: `restart` with forgot, `role` recovering.
version: 1
name: old-copy
description: An old copy of a disk comes back; the peers notice it, and the node drops the copy and recovers from the others.
duration: 65s

nodes: 5
group: {snapshot_every: 100}

workload:
  - {submit: 20/s, from: all, start: 2s, stop: 45s, chain: 3}

faults:
  - {at: 15s, crash: n2, for: 3s}
  - {at: 16s, disk: {node: n2, fault: rollback}}
  - {at: 29s, crash: n5, for: 2s}
  - {at: 30s, disk: {node: n5, fault: rollback}}

expect:
  final_leader: n5
  leader_within: 4s
  delivered: all
  at_least: {restart: 2, snapshot: 2, ack: 800}
