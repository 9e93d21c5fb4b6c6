# yaml-language-server: $schema=../schema.json
#
# The highest node has a slow disk, and little is submitted. A disk with nothing to write answers at once: so the node
# thought that it was well again, took over, became slow and was relieved, again and again. Now a slow node writes
# something with each heartbeat, and takes over only when that is fast.
version: 1
name: slow-disk-stays-reserved
description: A node with a slow disk does not take over while there is little to write.
duration: 60s
nodes: 3
workload:
  - {submit: 20/s, from: [n1, n2], start: 1s, stop: 12s, clients: 0}
  - {submit: 1/3s, from: [n1, n2], start: 12s, stop: 58s, clients: 0}
faults:
  - {at: 5s, disk: {node: n3, fault: slow, latency: 600ms}}
expect:
  invariants: all
  leader_at: {15s: n2, 25s: n2, 35s: n2, 45s: n2, 55s: n2}
