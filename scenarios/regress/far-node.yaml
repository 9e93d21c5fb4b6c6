# yaml-language-server: $schema=../schema.json
#
# Its claims time out before the promises arrive. Each would cost n1 and n2 their leader for two seconds.
version: 1
name: far-node
description: The highest node is a second away, and leaves the lead to n2.
duration: 60s
nodes: 3
network:
  loss: 0%
  links: [{from: n3, both: true, latency: 1s}]
expect:
  invariants: all
  final_leader: n2
  leader_changes: 0
