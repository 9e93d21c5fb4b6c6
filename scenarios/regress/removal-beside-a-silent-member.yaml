# yaml-language-server: $schema=../schema.json
#
# The group is idle, so n1 has the whole log by its last word. But it has lost its power and its disk just before the
# request. Without n2, the group would halt for good.
version: 1
name: removal-beside-a-silent-member
description: A removal needs a sign of life from after the request.
duration: 40s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
faults:
  - {at: 10s, disk: {node: n1, fault: corrupt}}
  - {at: 10s, power_off: n1, for: 5s}
  - {at: 10100ms, remove: n2}
expect:
  final_leader: n3
  at_least: {leave: 1}
