# yaml-language-server: $schema=../schema.json
#
# n2 does not know that it has lost its vote. It claims, fetches the entry that says so from n1, and gives up. After
# several epochs without a leader, n1 gave a claimant 16 s; and it waited for all of them, though n3, which is leaving,
# left the lead to it. Found by `fuzz --learn`.
version: 1
name: claimant-is-removed
description: Nobody waits for a claimant that has fetched its own removal.
seed: 692370327864
duration: 30s

nodes: [{name: n1, id: 1, rank: 2}, {name: n2, id: 2, rank: 2}, {name: n3, id: 3}]

network:
  default: {latency: 13ms..19ms, loss: 0%, duplicate: 91576ppm}
  links:
    - {from: n1, to: all, both: true, latency: 5ms..11ms, loss: 9776ppm}
disk: {latency: 0s..9ms}

workload:
  - {leave: n2, at: 1300ms}
  - {leave: n3, at: 3420ms}
  - {event: a, from: n1, at: 0s, kv: "put k3 3"}
  - {event: b, from: n2, at: 1100ms}
  - {event: c, from: n1, at: 1500ms, kv: "put k3 3"}
  - {event: d, from: n2, at: 0s, kv: "cas k1 1 1"}

faults:
  - {at: 0s, disk: {node: n1, fault: lose_unsynced}}
  - {at: 1s, isolate: n3, for: 300ms}
  - {at: 1300ms, cut: {from: n2, to: n1}, for: 100ms}
  - {at: 1700ms, cut: {from: n1, to: [n2, n3]}, for: 100ms}
  - {at: 1950ms, isolate: [n2, n1], for: 300ms}
  - {at: 3285ms, isolate: [n2, n3], for: 500ms}
  - {at: 3900ms, crash: n1, for: 100ms}
  - {at: 4450ms, disk: {node: n1, fault: slow, latency: 176ms}}
  - {at: 4500ms, crash: n1}
  - {at: 4500ms, calm: n1}

expect:
  invariants: [liveness]
