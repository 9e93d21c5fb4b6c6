# yaml-language-server: $schema=../schema.json
#
# With so short a `retransmit`, n1 gets parts of one piece from other members too.
version: 1
name: piece-from-two-members
description: Pieces of a snapshot grow only when they are answered.
seed: 72
duration: 40s
nodes: 5
group: {snapshot_every: 6}
timing: {heartbeat_interval: 500ms, retransmit: 30ms}
network:
  default: {loss: 0%, reorder: 20%, bandwidth: 1600kbit}
workload:
  - {submit: 5/s, from: n2, start: 2s, stop: 14s, size: 6500, kv_keys: 60, kv_fill: true, clients: 0}
  - {submit: 1/s, from: n1, start: 16s, stop: 35s, clients: 0}
faults:
  - {at: 2s, crash: n1, for: 13s}
