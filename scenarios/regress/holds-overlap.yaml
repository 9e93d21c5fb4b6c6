# yaml-language-server: $schema=../schema.json
#
# Four events of n2 depend on one of n1 that takes long to reach the leader. Each is rejected 5 s after it has come: its
# wait does not begin anew when the one before it is rejected.
version: 1
name: holds-overlap
description: Events that wait for a late cause wait at the same time, not one after the other.
duration: 14s
nodes: 3
workload:
  - {event: late, from: n1, at: 5s, size: 500000}
  - {event: b1, from: n2, at: 6s, after: [late]}
  - {event: b2, from: n2, at: 6200ms, after: [late]}
  - {event: b3, from: n2, at: 6400ms, after: [late]}
  - {event: b4, from: n2, at: 6600ms, after: [late]}
network:
  links:
    - {from: n1, to: all, bandwidth: 200kbit}
expect:
  at_least: {reject: 4}
