# yaml-language-server: $schema=../schema.json
#
# An old claim of n4 raises the epoch.
version: 1
name: renewal-without-takeover
description: Without takeovers, higher followers let the leader renew its term.
seed: 6010398
duration: 30s
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}, {name: n4, id: 4}, {name: n5, id: 5}]
group: {takeover: never, storage: volatile}
timing:
  heartbeat_interval: 208ms
  detector: fixed
  fixed_timeout: 1569ms
  answer_timeout: 368ms
  election_timeout: 3757ms
  retransmit: 140ms
  hold_timeout: 2753ms
network:
  default: {latency: {lognormal: [2ms, 33ms]}, loss: 0%, reorder: 297258ppm, bandwidth: 100Mbit}
workload:
  - {submit: 1/919ms, from: [n3, n2, n1], start: 9530ms, stop: 30s, size: 65}
faults:
  - {at: 1ms, link: {from: n5, to: all, both: true, loss: 51%}}
  - {at: 9917ms, link: {from: n4, to: all, both: true, bandwidth: 3kbit}}
