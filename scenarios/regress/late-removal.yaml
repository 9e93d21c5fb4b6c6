# yaml-language-server: $schema=../schema.json
#
# n1 is removed, restarts and joins again. Only then do its own requests for that removal reach the leader.
version: 1
name: late-removal
description: An old request for a removal arrives after the member has joined again.
duration: 30s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
faults:
  - {at: 2s, link: {from: n1, to: n3, latency: 20s, reorder: 100%}, for: 500ms}
  - {at: 2s, remove: n1}
  - {at: 19s, restart: n1}
expect:
  invariants: [membership]
  at_most: {leave: 1}
