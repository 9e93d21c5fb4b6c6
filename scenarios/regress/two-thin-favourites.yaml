# yaml-language-server: $schema=../schema.json
#
# The links of n4 and n5 carry the load, but not its repeats.
version: 1
name: two-thin-favourites
description: A leader on barely sufficient links is replaced when its queues grow.
seed: 195
duration: 180s
nodes: 5
network: {loss: 0%}
workload: [{submit: 4/s, from: [n1, n2, n3], start: 3s, stop: 160s, clients: 0}]
faults:
  - {at: 0s, link: {from: n4, to: all, both: true, bandwidth: 18kbit}}
  - {at: 0s, link: {from: n5, to: all, both: true, bandwidth: 18kbit}}
expect:
  invariants: all
  at_least: {ack: 628}
