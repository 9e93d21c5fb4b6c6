# yaml-language-server: $schema=../schema.json
#
# As thin-links-20-percent, with more load and no fault at all: one lost message was enough.
version: 1
name: thin-links-60-percent
description: Large events on thin links; the leader paces itself and its heartbeats get through.
duration: 60s

nodes: 5

network:
  default: {latency: 1ms..10ms, loss: 0.1%, bandwidth: 4Mbit}

workload:
  - {submit: 30/s, from: all, start: 3s, stop: 33s, size: 10000, chain: 3, clients: 0}

expect:
  final_leader: n5
  leader_within: 6s
  delivered: all
  at_least: {ack: 900}
