# yaml-language-server: $schema=../schema.json
#
# From 10 s on the links that leave the leader carry a third of the load. The followers notice that its messages come
# later and later. n2 tries its own links, which carry four times as much, and relieves the leader.
# Were all links that thin, n2's rehearsal would fail, and n3 would go on leading.
version: 1
name: thin-leader
description: The links of the leader turn too thin for the load; a node with better links relieves it.
duration: 85s

nodes: 3

network:
  default: {latency: 1ms..5ms, loss: 0%, bandwidth: 100Mbit}

workload:
  - {submit: 20/s, from: [n1, n2], start: 2s, stop: 57s, size: 5000}

faults:
  - {at: 10s, link: {from: n3, to: all, bandwidth: 256kbit}}

expect:
  leader_at: {30s: n2, 56s: n2}
  leader_within: 4s
  at_least: {ack: 1100}
