# yaml-language-server: $schema=../schema.json
#
# n8 loses 7%. n3 and n9 outrank it, but will not take over.
version: 1
name: trial-failed-by-chance
description: A node that fails one rehearsal does not wait for the higher nodes all over again.
duration: 14s
nodes:
  - {name: n1, id: 1}
  - {name: n2, id: 2}
  - {name: n3, id: 3, rank: 2}
  - {name: n4, id: 4}
  - {name: n5, id: 5}
  - {name: n6, id: 6}
  - {name: n7, id: 7}
  - {name: n8, id: 8}
  - {name: n9, id: 9}
group: {takeover: eager, snapshot_every: 17}
timing:
  heartbeat_interval: 197ms
  detector: fixed
  fixed_timeout: 1392ms
  answer_timeout: 429ms
  election_timeout: 3077ms
  retransmit: 82ms
  hold_timeout: 2066ms
network:
  default: {latency: 32ms, loss: 0%, duplicate: 87207ppm}
  links:
    - {from: all, to: n9, both: true, latency: 1ms..3199ms, loss: 12%}
    - {from: n8, to: all, both: true, loss: 7%}
disk: {latency: 0s..3ms}
workload:
  - {submit: 1/327ms, from: [n6, n5, n4, n2, n1], start: 7333ms, stop: 14s, size: 936, clients: 0}
faults:
  - {at: 1ms, link: {from: all, to: n7, both: true, latency: 1211ms}}
  - {at: 1ms, link: {from: n3, to: all, both: true, bandwidth: 11kbit}}
expect: {settle: 9231ms}
