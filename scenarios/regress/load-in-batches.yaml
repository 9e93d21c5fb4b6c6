# yaml-language-server: $schema=../schema.json
#
# Behind the thin links of n3, entries arrive in large batches. Four times such a batch in one heartbeat interval would be
# too much even for the healthy links.
version: 1
name: load-in-batches
description: A node outdoes a thin leader if it can carry several times its mean load.
duration: 30s

nodes: 3

timing: {heartbeat_interval: 100ms, answer_timeout: 150ms, retransmit: 100ms}

network:
  default: {latency: 1ms, loss: 0%, bandwidth: 4Mbit}

workload:
  - {submit: 1/155ms, from: n1, start: 2s, stop: 30s, size: 15000, clients: 0}

faults:
  - {at: 2s, link: {from: n3, to: all, bandwidth: 630kbit}}

expect:
  leader_at: {15s: n2}
