# yaml-language-server: $schema=../schema.json
#
# n2 misses its leader again and again, but n1 does not. So n2 claims no epoch.
version: 1
name: thin-follower
description: A follower on a thin link deposes nobody.
duration: 180s
nodes: 3
network: {loss: 0%, links: [{from: n2, to: all, both: true, bandwidth: 8kbit}]}
workload: [{submit: 4/s, from: [n1, n3], start: 3s, stop: 160s, clients: 0}]
expect:
  invariants: all
  final_leader: n3
  at_most: {role: 12} # those of the first election
