# yaml-language-server: $schema=../schema.json
#
# A snapshot carries the voters as of its place. n5 makes n1 a fifth voter, and nobody else hears of it; then it takes
# a snapshot of what was committed before. n4 leads epoch 2 by the four old voters, and with n2 takes n3's vote away,
# which n3 does not learn. n5, n1 and n3 are no quorum of the four, nor of the three; they would be one of the
# snapshot's five.
version: 1
name: early-snapshot
duration: 50s
nodes: 5
group: {snapshot_every: 2}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {join: n1, at: 5s}
  - {leave: n3, at: 8450ms}
  - {submit: 1/s, from: n5, start: 5085ms, stop: 5090ms, clients: 0}
  - {submit: 5/s, from: [n2, n4, n5], start: 9s, stop: 25s, clients: 0}
faults:
  - {at: 5070ms, link: {from: [n2, n3, n4], to: n5, latency: 1s}, for: 100ms}
  - {at: 5100ms, cut: {from: n5, to: [n2, n3, n4]}, for: 1200ms}
  - {at: 6200ms, partition: [[n1, n5], [n2, n3, n4]], for: 2800ms}
  - {at: 8400ms, cut: {from: n4, to: n3}, for: 2s}
  - {at: 9s, partition: [[n1, n3, n5], [n2, n4]], for: 8s}
expect: {final_leader: n5, delivered: all}
