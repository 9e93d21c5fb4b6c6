# yaml-language-server: $schema=schema.json
#
# The limit of old-copy.yaml. n2 is down when a snapshot of n1's disk is taken, and only n1 and n3 have the events that follow.
# Then both fail, n1 goes back to the snapshot, and n2 returns. Neither can know that anything is missing. They wait 10 s
# for n3, and then give the numbers of acknowledged events to others. So empty the disk of a member instead of restoring it.
# Look at: `restart` without forgot, `violation`.
version: 1
name: old-copy-unnoticed
description: An old copy of a disk that no running peer can notice loses acknowledged events.
duration: 40s

nodes: 3

workload:
  - {submit: 2/s, from: n3, start: 2s, stop: 12s}
  - {submit: 2/s, from: n2, start: 28s, stop: 32s}

faults:
  - {at: 5s, crash: n2, for: 10s}
  - {at: 8s, disk: {node: n1, fault: rollback}}
  - {at: 13s, crash: n3}
  - {at: 13s, crash: n1, for: 2s}

expect:
  violations: [durability, prefix_agreement]
