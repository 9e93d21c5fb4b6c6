# yaml-language-server: $schema=../schema.json
#
# n1 hears everything ten seconds late, and raises the epoch.
version: 1
name: renewed-term
description: A node keeps its place in line when the leader renews its term.
seed: 4045157
duration: 32s
nodes:
  - {name: n1, id: 1, rank: 1}
  - {name: n2, id: 2}
  - {name: n3, id: 3, rank: 2}
  - {name: n4, id: 4}
  - {name: n5, id: 5}
  - {name: n6, id: 6}
  - {name: n7, id: 7}
  - {name: n8, id: 8, rank: -1}
  - {name: n9, id: 9}
network:
  default: {latency: 1ms, loss: 0%, bandwidth: 4Mbit}
  links:
    - {from: all, to: n1, latency: 10174ms}
workload:
  - {submit: 1/527ms, from: [n9, n7, n6, n5, n4, n2, n8], start: 8209ms, stop: 32s, size: 35, clients: 0}
faults:
  - {at: 8011ms, link: {from: all, to: n3, both: true, loss: 93%}}
