# yaml-language-server: $schema=../schema.json
#
# Two of three voters were leaving, and left the lead to the third; that one was recovering its memory and needed a
# leader first. Nobody led any more. Now leavers lead while nobody who stays can be heard both ways.
version: 1
name: leavers-lead
seed: 5  # with most others a quorum loses its memory, and nothing is left to judge
duration: 60s
nodes: 4
group: {storage: volatile, snapshot_every: 30, takeover: never}
network:
  default: {latency: {exponential: 20ms}, loss: 5%, duplicate: 0%, reorder: 0%}
workload:
  - {submit: 10/s, chain: 3, size: 1000, clients: 0}
  - {leave: n2, at: 19s}
  - {leave: n1, at: 20s}
  - {join: n1, at: 26s}
  - {leave: leader, at: 12s}
faults:
  - {every: 9s, from: 3s, until: 25s, partition: {shape: one}, for: 2s}
  - {every: 4s, from: 6s, until: 27s, link: {from: random, to: all, latency: {exponential: 300ms}, loss: 30%, both: true}, for: 2s}
  - {every: 8s, from: 8s, until: 28s, crash: random, for: 30ms}
expect: {settle: 15s, delivered: all}
