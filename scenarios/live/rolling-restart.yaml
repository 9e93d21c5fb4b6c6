# yaml-language-server: $schema=../schema.json
#
# The process of each node is killed and restarted half a second later with its own data, n5 last.
version: 1
name: live-rolling-restart
description: Each node is restarted once, one after another, under load; the service hardly notices.
duration: 15s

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
  - {submit: 50/s, from: all, start: 1s, stop: 11s, chain: 3}

faults:
  - {at: 2s, crash: n1, for: 500ms}
  - {at: 3500ms, crash: n2, for: 500ms}
  - {at: 5s, crash: n3, for: 500ms}
  - {at: 6500ms, crash: n4, for: 500ms}
  - {at: 8s, crash: n5, for: 500ms}

expect:
  settle: 3s
  final_leader: n5
  leader_within: 2s
  delivered: all
  at_least: {ack: 450, restart: 5}
