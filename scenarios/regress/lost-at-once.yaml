# yaml-language-server: $schema=../schema.json
#
# One SUBMIT in five is lost, and so is one question or answer in three. The leader asked for one gap at a time: each
# took a round trip, whatever else was missing, and 18,451 events were acknowledged. Now it asks for all gaps at once.
version: 1
name: lost-at-once
description: Many events are lost on their way to the leader, which asks for all of them at once.
duration: 42s
nodes: 5
network:
  default: {latency: 50ms..100ms, loss: 20%}
workload:
  - {submit: 1500/s, from: [n1, n2, n3], start: 2s, stop: 39s, clients: 0}
expect:
  invariants: [prefix_agreement]
  at_least: {ack: 50000}
