# yaml-language-server: $schema=../schema.json
#
# The small event is lost, and the large one takes longer than the run.
version: 1
name: small-before-large
description: A small event is repeated while a large one is on its way.
seed: 4
duration: 10s
nodes: 3
network:
  default: {latency: 12ms, loss: 0%, bandwidth: 1000kbit}
workload:
  - {event: small, from: n1, at: 5s}
  - {event: large, from: n1, at: 5090ms, size: 800000}
faults:
  - {at: 4990ms, link: {from: n1, to: n3, loss: 100%}, for: 20ms}
expect:
  at_least: {ack: 1}
