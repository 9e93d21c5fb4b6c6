# yaml-language-server: $schema=../schema.json
#
# The leader n5 is cut off together with n1; n2, n3 and n4 elect n4. No process is stopped and no connection breaks: the
# link layer of each node drops the messages, so the failure detector must notice the silence.
version: 1
name: live-partition
description: The leader is on the smaller side of a partition; the larger side elects another, the smaller side waits.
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
  - {at: 3s, partition: [[n1, n5], [n2, n3, n4]], for: 4s}

expect:
  settle: 3s
  final_leader: n5
  leader_within: 2s
  delivered: all
  at_least: {ack: 440, leader: 10}
