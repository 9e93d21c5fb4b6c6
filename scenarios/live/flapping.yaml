# yaml-language-server: $schema=../schema.json
#
# n5 is killed every two seconds and restarts half a second later. Before it takes over it must see a quorum for some
# time without interruption, and this time doubles with each restart. So n4 goes on leading until n5 has stayed up.
version: 1
name: live-flapping
description: The highest node crashes every two seconds; the others stop following it until it stays up.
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
  - {submit: 50/s, from: [n1, n2, n3, n4], start: 1s, stop: 11s, chain: 3}

faults:
  - {every: 2s, from: 2s, until: 8s, crash: n5, for: 500ms}

expect:
  settle: 3s
  final_leader: n5
  leader_within: 2s
  delivered: all
  at_least: {ack: 480, crash: 4}
