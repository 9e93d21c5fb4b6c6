# yaml-language-server: $schema=../schema.json
#
# A NACK made the leader send everything again that was under way, on a link used to four fifths.
version: 1
name: thin-links-one-loss
description: Large events on thin links; the leader paces itself and its heartbeats get through.
duration: 60s

nodes: 5

network:
  default: {latency: 1ms..10ms, loss: 0.1%, bandwidth: 2Mbit}

workload:
  - {submit: 20/s, from: all, start: 3s, stop: 33s, size: 10000, chain: 3, clients: 0}

expect:
  final_leader: n5
  leader_within: 6s
  delivered: all
  at_least: {ack: 600}
