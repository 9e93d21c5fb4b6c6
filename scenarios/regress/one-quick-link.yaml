# yaml-language-server: $schema=../schema.json
#
# n5 is near to n3, as all nodes are, but needs more than a heartbeat interval for a quorum.
version: 1
name: one-quick-link
description: A node that is far from a quorum need not lead, even if one of its links is quick.
seed: 820045305
duration: 32156145us

nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}, {name: n4, id: 4}, {name: n5, id: 5}]
group: {storage: volatile, snapshot_every: 24}
timing:
  heartbeat_interval: 108ms
  detector: fixed
  phi_threshold: 6.47
  phi_window: 58
  phi_min_stddev: 47ms
  phi_acceptable_pause: 651ms
  fixed_timeout: 878ms
  answer_timeout: 370ms
  election_timeout: 2688ms
  retransmit: 47ms
  hold_timeout: 2562ms

network:
  default: {latency: 59ms, loss: 20623ppm, duplicate: 5720ppm, bandwidth: 100Mbit}
  links:
    - {from: n3, to: all, both: true, latency: {exponential: 10ms}, loss: 2916ppm}
    - {from: n2, to: n1, both: true, latency: {normal: [35500us, 8875us]}, loss: 9265ppm}

workload:
  - {submit: 1/166ms, start: 2131ms, stop: 22572ms, size: 1207, chain: 9, clients: 0}
  - {event: e1, from: n1, at: 10387ms, size: 34}
  - {event: e2, from: n1, at: 16350ms, size: 121}
  - {event: big3, from: n5, at: 598ms, size: 351267}

faults:
  - {every: 5435ms, from: 10248ms, until: 14508ms, clock: {node: leader, drift: 3247ppm}, for: 5962ms}
  - {at: 1578ms, isolate: lowest}
  - {every: 1788ms, from: 7497ms, until: 14508ms, clock: {node: minority, drift: 3036ppm}, for: 3629ms}
  - {at: 10082ms, link: {from: leader, to: majority, latency: 52ms..79ms, loss: 532930ppm}, for: 874ms}
  - {at: 5078ms, partition: {shape: ring}, for: 7723ms}
  - {every: 4658ms, from: 12184ms, until: 14508ms, clock: {node: leader, drift: 4638ppm}, for: 181ms}
  - {every: 3017ms, from: 9384ms, until: 14508ms, pause: minority, for: 1645ms}
  - {every: 9608ms, from: 9495ms, until: 14508ms, pause: n3, for: 3329ms}
  - {at: 14509ms, calm: all}

expect:
  invariants: all
  settle: 8071145us
  tolerated: [missed-fault]
