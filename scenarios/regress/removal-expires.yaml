# yaml-language-server: $schema=../schema.json
#
# Without n2, the group would need n1, which is down. When n1 returns, the request has long expired.
version: 1
name: removal-expires
description: A request for a removal does not take effect much later.
duration: 50s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
faults:
  - {at: 3s, crash: n1, for: 35s}
  - {at: 5s, remove: n2}
expect:
  final_leader: n3
