# yaml-language-server: $schema=../schema.json
#
# The links of n3 turn bad while nothing is submitted. It began to measure them only when the load came.
version: 1
name: idle-leader-with-jitter
description: The lag of a leader is measured without any load.
seed: 720084342
duration: 75931ms
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}]
group: {takeover: eager}
timing:
  heartbeat_interval: 300ms
  phi_threshold: 10.137
  phi_window: 102
  phi_min_stddev: 90ms
  phi_acceptable_pause: 1299ms
  fixed_timeout: 2384ms
  answer_timeout: 411ms
  election_timeout: 2641ms
  retransmit: 149ms
  hold_timeout: 2509ms
network:
  default: {latency: 1ms, loss: 0%, reorder: 121979ppm, bandwidth: 100Mbit}
workload:
  - {submit: 1/156ms, from: [n2, n1], start: 8876ms, stop: 60s, size: 58, clients: 0}
faults:
  - {at: 3709ms, link: {from: all, to: n3, both: true, latency: 1ms..2508ms}}
  - {at: 60001ms, calm: all}
expect:
  settle: 7923ms
  invariants: all
