# yaml-language-server: $schema=../schema.json
#
# When its probation of 10 s ends, n21 needs every link of a bare quorum. If each lost probe failed its rehearsal, it
# would rest longer and longer.
version: 1
name: rehearsal-loses-a-probe
description: A single lost probe does not fail a rehearsal.
duration: 45s
nodes: 21
network:
  default: {latency: 5ms, loss: 1.5%}
faults:
  - {at: 5s, disk: {node: n21, fault: slow, latency: 1s}, for: 10s}
  - {at: 15s, crash: [n1, n2, n3, n4, n5, n6, n7, n8, n9, n10]}
workload:
  - {submit: 1/s, from: n11, stop: 33s, clients: 0}
expect:
  final_leader: n21
  settle: 12s
