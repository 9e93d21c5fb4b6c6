# yaml-language-server: $schema=../schema.json
#
# n5 receives almost nothing, so its events stay undecided for it, and its route to the leader keeps changing. It sends all
# of them along each new route. The relays know that they are decided.
version: 1
name: relayed-repeats
description: The repeats of a node that hears little do not fill the links of the others.
seed: 5
duration: 60s

nodes: 5

timing:
  heartbeat_interval: 101ms
  phi_threshold: 8.957
  phi_window: 193
  phi_min_stddev: 41ms
  phi_acceptable_pause: 680ms
  fixed_timeout: 933ms
  answer_timeout: 149ms
  election_timeout: 2123ms
  retransmit: 70ms
  hold_timeout: 4391ms

network:
  default: {loss: 0%}

workload:
  - {submit: 1/201ms, start: 1s, stop: 60s, size: 1100, clients: 0}

faults:
  - {at: 3s, link: {from: all, to: n5, latency: 108ms, bandwidth: 5kbit}}
  - {at: 10s, link: {from: all, to: n4, bandwidth: 475kbit}}

expect:
  settle: 6369ms
  final_leader: n4
  leader_changes: 1
