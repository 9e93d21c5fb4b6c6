# yaml-language-server: $schema=../schema.json
#
# Promises are counted again by the voters of the fetched log. n1 was away while n4 and n5 became voters. It meets n2
# again, while both are cut off from the others: of the three voters that n1 knows of these two are a quorum, and n2's
# log is better. Having fetched it, n1 learns that there are five voters, and may not lead: the others have committed
# events meanwhile, which a leader of a later epoch would undo.
version: 1
name: old-voters-claim
duration: 45s
nodes: 5
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {join: n4, at: 5s}
  - {join: n5, at: 7s}
  - {submit: 10/s, from: [n3, n4, n5], start: 11s, stop: 12s, clients: 0}
  - {submit: 5/s, from: [n3, n5], start: 22s, stop: 26s, clients: 0}
faults:
  - {at: 4s, isolate: n1, for: 9200ms}
  - {at: 10500ms, cut: {from: [n1, n2], to: [n3, n4, n5], both: true}, for: 9500ms}
  - {at: 19900ms, crash: n4, for: 8s}
expect: {final_leader: n5, delivered: all}
