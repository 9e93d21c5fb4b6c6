# yaml-language-server: $schema=../schema.json
#
# The link from n2 to the leader holds all messages up, and keeps their order. By a detour, n2 acknowledges that n1 was
# removed and has joined again. Only then does its request for that removal arrive.
version: 1
name: late-removal-in-order
description: Acknowledgements by a detour overtake an old request for a removal.
duration: 30s
nodes: 5
network:
  default: {latency: 5ms, loss: 0%}
faults:
  - {at: 1999ms, link: {from: n2, to: n5, latency: 24s}, for: 1s}
  - {at: 2s, remove: n1}
  - {at: 19s, restart: n1}
expect:
  invariants: [membership]
  at_most: {leave: 1}
