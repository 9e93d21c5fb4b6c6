# yaml-language-server: $schema=../schema.json
#
# An event is ordered while the claim of n6 is on its way.
version: 1
name: distant-node-fetches
description: A distant node that takes over has a round trip to fetch the last entry.
seed: 2
duration: 87935ms
nodes:
  - {name: n1, id: 2}
  - {name: n2, id: 5}
  - {name: n3, id: 4}
  - {name: n4, id: 3}
  - {name: n5, id: 1}
  - {name: n6, id: 6}
group: {storage: volatile, snapshot_every: 28}
timing:
  heartbeat_interval: 291ms
  detector: fixed
  fixed_timeout: 2228ms
  answer_timeout: 444ms
  election_timeout: 4957ms
  retransmit: 193ms
  hold_timeout: 4805ms
network:
  default: {latency: {normal: [1ms, 250us]}, loss: 0%, reorder: 38061ppm}
  links:
    - {from: n6, to: all, both: true, latency: 166ms}
workload:
  - {submit: 1/1037ms, from: [n3, n4, n1, n5], start: 481ms, stop: 60s, size: 45, clients: 0}
faults:
  - {at: 295ms, link: {from: n2, to: all, loss: 8%}}
  - {at: 60001ms, calm: all}
expect: {settle: 14871ms}
