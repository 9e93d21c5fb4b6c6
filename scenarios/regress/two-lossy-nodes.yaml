# yaml-language-server: $schema=../schema.json
#
# The two highest nodes both lose about 40% of their round trips. When n2 has been relieved, n1 would pass a short test
# sooner or later.
version: 1
name: two-lossy-nodes
description: A second lossy node does not take the lead from a healthy one.
seed: 1
duration: 86425ms

nodes: [{name: n1, id: 4}, {name: n2, id: 5}, {name: n3, id: 3}, {name: n4, id: 2}, {name: n5, id: 1}]
timing:
  heartbeat_interval: 240ms
  detector: fixed
  phi_threshold: 9.368
  phi_window: 203
  phi_min_stddev: 88ms
  phi_acceptable_pause: 1353ms
  fixed_timeout: 2386ms
  answer_timeout: 363ms
  election_timeout: 4486ms
  retransmit: 278ms
  hold_timeout: 4609ms

network:
  default: {latency: 7ms..37ms, loss: 0%, reorder: 236920ppm, bandwidth: 100Mbit}
disk: {latency: 0s..6ms}

workload:
  - {submit: 1/481ms, start: 9142ms, stop: 60s, size: 182, clients: 0}

faults:
  - {at: 1ms, link: {from: all, to: n2, both: true, loss: 24%}}
  - {at: 586ms, link: {from: all, to: n1, loss: 39%}}
  - {at: 60001ms, calm: all}

expect:
  settle: 13458ms
  invariants: all
