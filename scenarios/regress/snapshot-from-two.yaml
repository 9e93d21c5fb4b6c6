# yaml-language-server: $schema=../schema.json
#
# n3 gets the pieces of a snapshot from n1, and repeats its requests to n2. If n2 took them for quick answers to its own pieces,
# these would grow and fill the link, and its events would wait behind them once n3 leads.
version: 1
name: snapshot-from-two
description: A second sender of a snapshot does not flood the link.
seed: 7
duration: 16s
nodes: 3
group: {snapshot_every: 5}
timing: {heartbeat_interval: 107ms, election_timeout: 2348ms, retransmit: 31ms}
network:
  default: {latency: 5ms, loss: 0%, bandwidth: 1500kbit}
workload:
  - {submit: 5/s, kv_keys: 30, kv_fill: true, from: [n1, n2], start: 1s, stop: 7s, size: 7500, clients: 0}
  - {submit: 2/s, from: n2, start: 11s, stop: 14s, clients: 0}
faults:
  - {at: 500ms, crash: n3, for: 8s}
expect:
  settle: 7044ms
  invariants: all
  final_leader: n3
