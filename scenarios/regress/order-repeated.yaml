# yaml-language-server: $schema=../schema.json
#
# Both followers miss the only event. Heartbeats are rare, so only a repeat by the leader brings it soon.
version: 1
name: order-repeated
description: A leader repeats an entry that nobody acknowledges.
duration: 20s
nodes: 3
timing: {heartbeat_interval: 3s}
network: {latency: 5ms, loss: 0%}
workload:
  - {event: a, from: n3, at: 15s}
faults:
  - {at: 14990ms, cut: {from: n3, to: all}, for: 30ms}
expect:
  settle: 15s
  acked_within: 250ms
