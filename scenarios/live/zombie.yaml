# yaml-language-server: $schema=../schema.json
#
# The process of the leader is stopped (SIGSTOP) for four seconds and then goes on (SIGCONT), with late timers and a
# socket full of old messages. There is a new epoch by then, so the others refuse its messages.
version: 1
name: live-zombie
description: A paused leader resumes and still believes that it leads; its old epoch makes its messages harmless.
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
  - {submit: 50/s, from: [n1, n2, n3, n4], start: 1s, stop: 10s, chain: 3}

faults:
  - {when: {kind: order, nth: 100}, plus: 0ms, pause: it, for: 4s}

expect:
  settle: 3s
  final_leader: n5
  leader_within: 2s
  delivered: all
  at_least: {ack: 440, pause: 1, resume: 1}
