# yaml-language-server: $schema=../schema.json
#
# The loss is written under `network`, and counts as a fault would. The other three deliver all their events.
version: 1
name: lossy-minority
description: Two nodes that lose nearly everything are excused.
seed: 92
duration: 180s
nodes: 5
network: {loss: 0%, links: [{from: n1, to: all, both: true, loss: 93%}, {from: n4, to: all, both: true, loss: 93%}]}
workload: [{submit: 4/s, from: [n2, n3, n5], start: 3s, stop: 160s, clients: 0}]
expect:
  invariants: all
  at_least: {ack: 628}
