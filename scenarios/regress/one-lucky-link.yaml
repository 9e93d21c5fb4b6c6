# yaml-language-server: $schema=../schema.json
#
# n6 tries again and again after n4 has been relieved.
version: 1
name: one-lucky-link
description: A node that loses 28% does not take over because of one lucky link.
seed: 199
duration: 60s
nodes:
  - {name: n1, id: 1}
  - {name: n2, id: 2}
  - {name: n3, id: 3}
  - {name: n4, id: 4, rank: 1}
  - {name: n5, id: 5}
  - {name: n6, id: 6}
  - {name: n7, id: 7}
timing:
  heartbeat_interval: 178ms
  detector: fixed
  fixed_timeout: 1646ms
  answer_timeout: 281ms
  election_timeout: 2300ms
  retransmit: 59ms
  hold_timeout: 5033ms
network:
  default: {latency: {exponential: 4500us}, loss: 0%}
  links:
    - {from: n4, to: all, loss: 29%}
    - {from: all, to: n6, both: true, loss: 15%}
workload:
  - {submit: 1/572ms, from: [n5, n3, n2, n1], start: 8309ms, stop: 60s, size: 966, clients: 0}
faults:
  - {at: 7318ms, link: {from: n7, to: all, both: true, latency: 908ms}}
expect: {settle: 6900ms}
