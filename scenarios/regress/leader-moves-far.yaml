# yaml-language-server: $schema=../schema.json
#
# From 10 s on, a round trip to n3 takes 4 s. It fails each rehearsal, and so does not claim again.
version: 1
name: leader-moves-far
description: A leader that is suddenly far away is replaced once.
duration: 150s
nodes: 3
network: {loss: 0%}
workload:
  - {submit: 2/s, from: n1, start: 2s, clients: 0}
faults:
  - {at: 10s, link: {from: n3, both: true, latency: 2s}}
expect:
  invariants: all
  leader_at: {30s: n2, 140s: n2}
