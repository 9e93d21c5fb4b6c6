# yaml-language-server: $schema=../schema.json
#
# n4 loses the CLAIM of the node that relieves it. It did not count as slow, and took over again at once.
version: 1
name: relieved-without-claim
description: A leader that misses the claim still knows that it was relieved.
seed: 770003571
duration: 77147ms
nodes: [{name: n1, id: 2}, {name: n2, id: 4}, {name: n3, id: 1}, {name: n4, id: 5}, {name: n5, id: 3}]
timing:
  heartbeat_interval: 131ms
  detector: fixed
  phi_threshold: 8.535
  phi_window: 189
  phi_min_stddev: 62ms
  phi_acceptable_pause: 589ms
  fixed_timeout: 891ms
  answer_timeout: 148ms
  election_timeout: 2226ms
  retransmit: 59ms
  hold_timeout: 5465ms
network:
  default: {latency: 1ms, loss: 0%, duplicate: 54471ppm}
workload:
  - {submit: 1/269ms, from: [n2, n5, n1, n3], start: 2041ms, stop: 60s, size: 53, clients: 0}
faults:
  - {at: 7906ms, link: {from: all, to: n4, both: true, loss: 22%}}
  - {at: 60001ms, calm: all}
expect:
  settle: 6678ms
  invariants: all
