# yaml-language-server: $schema=../schema.json
#
# Voters change only after an entry of the leader's own epoch is committed. n5 makes n1 a fifth voter, but nobody else
# hears of it. n4 leads epoch 2 by the four old voters, and is asked to remove n3, which is cut off from it. Done at
# once, n4 and n2 would be a quorum of the three voters that are left, while n5, n1 and n3 are one of n5's five.
# (Ongaro: "Bug in single-server membership changes", raft-dev 2015.)
version: 1
name: early-change
duration: 50s
nodes: 5
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {join: n1, at: 5s}
  - {submit: 5/s, from: [n2, n4, n5], start: 9s, stop: 25s, clients: 0}
faults:
  - {when: &joins {kind: order, node: n5, after: 5s}, cut: {from: [n1, n5], to: [n2, n4], both: true}, for: 15s}
  - {when: *joins, cut: {from: [n1, n5], to: n3, both: true}, for: 7s}
  - {when: &leads {kind: order, node: n4}, cut: {from: [n2, n4], to: n3, both: true}, for: 12s}
  - {when: *leads, plus: 20ms, remove: n3}
expect: {final_leader: n5, delivered: all}
