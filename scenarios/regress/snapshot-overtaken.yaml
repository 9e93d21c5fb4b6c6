# yaml-language-server: $schema=../schema.json
#
# A snapshot is taken each second, and takes six to reach n1. The sender must keep it, and the log after it.
version: 1
name: snapshot-overtaken
description: A transfer ends although newer snapshots are taken meanwhile.
duration: 40s
nodes: 3
group: {snapshot_every: 20}
network:
  default: {latency: 5ms, loss: 0%}
  links:
    - {from: all, to: n1, bandwidth: 1Mbit}
workload:
  - {submit: 20/s, from: n3, start: 3s, stop: 7s, kv_keys: 80, kv_fill: true, size: 9000, clients: 0}
  - {submit: 20/s, from: n3, start: 7s, stop: 40s, clients: 0}
faults:
  - {at: 2s, crash: n1, for: 6s}
expect:
  delivered: all
  at_most: {snapshot: 1}
