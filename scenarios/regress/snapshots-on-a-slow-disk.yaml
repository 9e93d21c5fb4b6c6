# yaml-language-server: $schema=../schema.json
#
# Each snapshot waits for the disk before the next entries are delivered. With one for every eight entries, n1 needs 26 s for
# the burst. It does what it can: `liveness` blamed it for being late. Found by `fuzz`.
version: 1
name: snapshots-on-a-slow-disk
description: A burst on a slow disk, with many snapshots, takes its time.
duration: 24s
nodes: 3
group: {snapshot_every: 8}
workload:
  - {submit: 300/s, from: n2, start: 5s, stop: 6600ms, clients: 0}
faults:
  - {at: 2s, disk: {node: n1, fault: slow, latency: 440ms}}
expect:
  invariants: all
  settle: 3s
