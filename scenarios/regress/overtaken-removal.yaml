# yaml-language-server: $schema=../schema.json
#
# The leader is paused when the others are to remove n1, and their requests reach it long after they have expired.
version: 1
name: overtaken-removal
description: A request for a removal that newer heartbeats have overtaken does not count.
duration: 50s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
messages:
  - {from: n1, to: n3, type: LEAVE, nth: all, drop: true}
  - {from: n2, to: n3, type: LEAVE, nth: all, at: 40s}
faults:
  - {at: 4900ms, pause: n3, for: 200ms}
  - {at: 5s, remove: n1}
expect:
  at_most: {leave: 0}
