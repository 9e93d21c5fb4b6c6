# yaml-language-server: $schema=schema.json
#
# As in power-cut.yaml all nodes lose power at once, but a sync of these disks takes 4 ms to 12 ms, and writes that are
# not synced yet are lost. So each node loses its last few milliseconds.
# A system that answers first and syncs later has acknowledged events that are on no disk. Here a node sends a promise,
# a confirmation or an event of its own only after the disk has it.
# Look at: events that were submitted at the last moment have no `submit` record: they were not accepted yet, and no
# client got an answer. All accepted events are delivered.
version: 1
name: power-cut-unsynced
description: All nodes lose power, and their disks lose what was not synced; nothing that other nodes rely on is lost.
duration: 60s

nodes: 5
disk: {latency: 4ms..12ms}

workload:
  - {submit: 50/s, from: all, start: 2s, stop: 40s, chain: 3, clients: 0}

faults:
  - {at: 5s, disk: {node: all, fault: lose_unsynced}}
  - {at: 15s, crash: all, for: 3s}
  - {at: 30s, crash: all, for: 3s}

expect:
  final_leader: n5
  leader_within: 4s
  delivered: all
  at_least: {ack: 1500, restart: 10}
