# yaml-language-server: $schema=../schema.json
#
# The leader is heard but hears nothing. It steps down and says that it sees no quorum, so the others do not wait for its ANSWER.
version: 1
name: deaf-leader
duration: 30s
nodes: 3

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {submit: 20/s, from: n1, stop: 25s, clients: 0}

faults:
  - {at: 20s, cut: {from: [n1, n2], to: n3}}

expect:
  invariants: all
  final_leader: n2
  leader_within: 2.3s
