# yaml-language-server: $schema=../schema.json
#
# n6, n7 and n8 come first, but are too far away to relieve n9.
version: 1
name: distant-heirs
description: Without takeovers, a node waits only briefly for higher ones.
seed: 52
duration: 30s
nodes: 9
group: {takeover: never}
network: {loss: 0%}
workload:
  - {submit: 5/s, from: n1, start: 2s, stop: 25s, size: 1000, clients: 0}
faults:
  - {at: 3s, link: {from: [n6, n7, n8], to: all, latency: 2000ms}}
  - {at: 5s, link: {from: n9, to: all, bandwidth: 13kbit}}
expect:
  acked_within: 9s
