# yaml-language-server: $schema=../schema.json
#
# Its other links are idle, so n6 can pass a rehearsal.
version: 1
name: takeover-behind-a-queue
description: A node does not take over while its link from the leader is seconds behind.
seed: 211
duration: 60s
nodes:
  - {name: n1, id: 1}
  - {name: n2, id: 4}
  - {name: n3, id: 6}
  - {name: n4, id: 3}
  - {name: n5, id: 2}
  - {name: n6, id: 5}
group: {takeover: eager, storage: volatile, snapshot_every: 11}
timing:
  heartbeat_interval: 177ms
  detector: fixed
  fixed_timeout: 1592ms
  answer_timeout: 279ms
  election_timeout: 2190ms
  retransmit: 183ms
  hold_timeout: 4839ms
network:
  default: {loss: 0%, reorder: 105931ppm, bandwidth: 10Mbit}
  links:
    - {from: all, to: n6, bandwidth: 47kbit}
workload:
  - {submit: 1/232ms, from: [n2, n4, n5, n1], start: 1227ms, stop: 60s, size: 543, clients: 0}
faults:
  - {at: 6739ms, link: {from: all, to: n3, latency: 406ms}}
expect: {settle: 6570ms}
