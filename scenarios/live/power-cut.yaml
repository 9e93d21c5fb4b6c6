# yaml-language-server: $schema=../schema.json
#
# All processes are killed at once and restarted with the data on their disks: real files, which are synced before any
# message depends on them.
version: 1
name: live-power-cut
description: All processes are killed at once; after the restart no event is lost, and no number is given twice.
duration: 12s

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
  - {submit: 50/s, from: all, start: 1s, stop: 9s, chain: 3}

faults:
  - {at: 4s, crash: all, for: 1s}

expect:
  settle: 3s
  final_leader: n5
  leader_within: 3s
  delivered: all
  at_least: {ack: 330, restart: 5}
