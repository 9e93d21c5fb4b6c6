# yaml-language-server: $schema=../schema.json
#
# The leader misses the claim that replaces it.
version: 1
name: relief-unheard
description: A slow leader that finds a lower one in its place does not return while it is slow.
seed: 8046304
duration: 60s
nodes: [{name: n1, id: 1}, {name: n2, id: 3}, {name: n3, id: 2}]
timing:
  heartbeat_interval: 129ms
  phi_threshold: 7.624
  phi_window: 251
  phi_min_stddev: 60ms
  phi_acceptable_pause: 810ms
  fixed_timeout: 1237ms
  answer_timeout: 212ms
  election_timeout: 2540ms
  retransmit: 118ms
network:
  default: {latency: 1ms..7ms, loss: 0%, bandwidth: 100Mbit}
  links:
    - {from: all, to: n2, loss: 29%}
disk: {latency: 0s..4ms}
workload:
  - {submit: 1/885ms, start: 7724ms, stop: 60s, size: 902, clients: 0}
faults:
expect: {settle: 7620ms}
