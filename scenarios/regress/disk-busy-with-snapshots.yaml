# yaml-language-server: $schema=../schema.json
#
# n3 writes about four snapshots a second, and each of its syncs takes 230 ms.
version: 1
name: disk-busy-with-snapshots
description: A disk that cannot keep up with the snapshots is slow, though one sync is not.
seed: 2
duration: 40s
nodes: 3
group: {snapshot_every: 4}
network: {latency: 1ms, loss: 0%}
workload:
  - {submit: 17/s, start: 2s, stop: 38s, clients: 0}
faults:
  - {at: 1s, disk: {node: n3, fault: slow, latency: 230ms}}
