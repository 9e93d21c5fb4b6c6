# yaml-language-server: $schema=../schema.json
#
# Repeats of whole windows choked a thin link after one slow second, though it was used to a fifth.
version: 1
name: thin-links-20-percent
description: Large events on thin links; the leader paces itself and its heartbeats get through.
duration: 60s

nodes: 5

network:
  default: {latency: 1ms..10ms, loss: 0.1%, bandwidth: 8Mbit}

workload:
  - {submit: 20/s, from: all, start: 3s, stop: 33s, size: 10000, chain: 3, clients: 0}

faults:
  - {at: 15s, link: {from: leader, to: all, bandwidth: 1Mbit}, for: 1s}

expect:
  final_leader: n5
  leader_within: 6s
  delivered: all
  at_least: {ack: 600}
