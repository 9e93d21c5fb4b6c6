# yaml-language-server: $schema=../schema.json
#
# n1 is cut off while n2 is removed and joins again. Its request is then over, and must not remove n2 once more.
version: 1
name: removal-of-a-successor
description: A request for a removal ends with the member that it meant.
duration: 25s
nodes: 5
network:
  default: {latency: 5ms, loss: 0%}
faults:
  - {at: 3s, isolate: n1, for: 10s}
  - {at: 4s, remove: n2}
  - {at: 8s, restart: n2}
expect:
  at_most: {leave: 1}
