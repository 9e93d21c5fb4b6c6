# yaml-language-server: $schema=../schema.json
#
# No node receives from n5, but n5 receives from all: its heartbeats and log entries are lost on their way out. It
# learns from the heartbeats of the others that they do not receive from it, and steps down.
version: 1
name: live-one-way-cut
description: The leader receives from all nodes, but none receives from it; it must notice this and step down.
duration: 14s

nodes: 5
timing:
  heartbeat_interval: 100ms
  phi_min_stddev: 50ms
  phi_acceptable_pause: 500ms
  answer_timeout: 300ms
  election_timeout: 1s
  hold_timeout: 1s

network:
  default: {latency: 1ms..5ms, loss: 0%}

workload:
  - {submit: 50/s, from: all, start: 1s, stop: 10s, chain: 3}

faults:
  - {at: 3s, cut: {from: n5, to: [n1, n2, n3, n4]}, for: 4s}

expect:
  settle: 3s
  final_leader: n5
  leader_within: 2s
  delivered: all
  at_least: {ack: 440, leader: 10}
