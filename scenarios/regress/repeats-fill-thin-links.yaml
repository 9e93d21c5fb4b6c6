# yaml-language-server: $schema=../schema.json
#
# The links are just enough for the load. After a burst, the leader repeated its last entry in each gap between two ACKs, and
# whenever a follower learnt from n4 that there is more. The repeats took half of the links, so the queues never drained.
version: 1
name: repeats-fill-thin-links
description: A leader does not repeat large entries that are still on their way.
duration: 46s
nodes: 5
timing: {heartbeat_interval: 200ms, retransmit: 100ms}

network:
  default: {latency: 5ms, loss: 0%, bandwidth: 900kbit}
  links: [{from: n5, to: n4, bandwidth: 2700kbit}]

workload:
  - {submit: 5/s, from: n5, start: 5s, stop: 45s, size: 20000, clients: 0}
  - {submit: 100/s, from: n5, start: 10s, stop: 10100ms, size: 20000, clients: 0}

expect:
  invariants: all
  at_least: {ack: 210}
