# yaml-language-server: $schema=../schema.json
#
# Any round trip may take longer than a claim, if rarely. The links of n3 are far worse than that.
version: 1
name: long-tails-and-a-lost-node
description: A node that loses almost everything is excused, also where all latencies have a long tail.
seed: 832033127
duration: 81964ms

nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}]
group: {takeover: eager, storage: volatile}
timing:
  heartbeat_interval: 238ms
  detector: fixed
  phi_threshold: 10.235
  phi_window: 182
  phi_min_stddev: 78ms
  phi_acceptable_pause: 1481ms
  fixed_timeout: 1896ms
  answer_timeout: 376ms
  election_timeout: 4161ms
  retransmit: 141ms
  hold_timeout: 2191ms

network:
  default: {latency: {lognormal: [1ms, 41ms]}, loss: 0%, duplicate: 63486ppm, reorder: 110662ppm, bandwidth: 4Mbit}
  links:
    - {from: all, to: n3, both: true, latency: 2954ms, loss: 95%}

workload:
  - {submit: 1/109ms, from: [n2, n1], start: 4878ms, stop: 15s, size: 34, clients: 0}

faults:
  - {at: 60001ms, calm: all}

expect:
  settle: 12483ms
  invariants: all
