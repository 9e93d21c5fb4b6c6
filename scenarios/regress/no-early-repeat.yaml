# yaml-language-server: $schema=../schema.json
#
# Each event is under way when `retransmit` has passed since the decision of the one before.
version: 1
name: no-early-repeat
description: An event that is decided within `retransmit` is sent once.
duration: 20s
nodes: 3
network: {latency: 10ms, loss: 0%}
workload:
  - {submit: 1/220ms, from: n1, start: 2s, stop: 13s, clients: 0}
expect:
  sent_at_most: {SUBMIT: 50}
