# yaml-language-server: $schema=../schema.json
#
# A snapshot stands for what was delivered. n2's ACKs are lost for a while, so that n3 commits n1's events all at
# once, and takes a snapshot when it has delivered the first nine. n1 is not told. n3 dies, is back with that
# snapshot, and leads when n1 hands in its events again: if the snapshot named the commit, n3 would not know the last
# of them as decided.
version: 1
name: batch-snapshot
duration: 40s
nodes: 3
group: {snapshot_every: 10}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 120/s, from: n1, start: 5s, stop: 5100ms, clients: 0}
  - {submit: 5/s, from: [n1, n2], start: 15s, stop: 25s, clients: 0}
faults:
  - {at: 4990ms, cut: {from: [n2, n3], to: n1}, for: 6s}
  - {at: 4990ms, cut: {from: n2, to: n3}, for: 300ms}
  - {at: 6s, crash: n3, for: 100ms}
expect: {final_leader: n3, delivered: all}
