# yaml-language-server: $schema=../schema.json
#
# When n1 is back, its small event and a large one are both waiting. They went in one message, and so did their entries:
# the small one was acknowledged only when the large one had passed the thin link, 8 s later. Now a large event travels alone.
version: 1
name: small-before-large
description: A small event does not wait for a large one that was submitted after it.
duration: 30s
nodes: 2
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {event: small, from: n1, at: 3s}
  - {event: large, from: n1, at: 9s, size: 500000}
faults:
  - {at: 0s, link: {from: n2, to: n1, bandwidth: 500kbit}}
  - {at: 1200ms, isolate: n1, for: 7500ms}
expect:
  invariants: all
  delivered: all
