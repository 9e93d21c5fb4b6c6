# yaml-language-server: $schema=../schema.json
#
# The leader took a leaver's vote away although one of the two voters that were left was just recovering its memory, and
# the leader knew. Of the new voters fewer than a quorum remembered, so nobody could ever recover, commit or lead again.
# Now a change is ordered only if those who vote then and are there could go on.
version: 1
name: leave-onto-forgetful
duration: 60s
nodes: 5
group: {storage: volatile, snapshot_every: 5, takeover: eager}
network:
  default: {latency: 1ms..80ms, loss: 5%, duplicate: 0%, reorder: 10%}
workload:
  - {submit: 20/s, chain: 3, size: 10, clients: 0}
  - {join: n4, at: 5s}
  - {join: n3, at: 8s}
  - {leave: n1, at: 25s}
  - {join: n1, at: 28s}
  - {leave: n5, at: 18s}
  - {leave: leader, at: 20s}
faults:
  - {every: 8s, from: 9s, until: 25s, clock: {node: random, drift: -20%}, for: 3s}
  - {every: 7s, from: 5s, until: 32s, clock: {node: random, drift: -5000ppm}, for: 3s}
  - {every: 7s, from: 5s, until: 26s, pause: random, for: 500ms}
  - {every: 3s, from: 7s, until: 25s, crash: leader, for: 30ms}
expect: {settle: 15s, delivered: all}
