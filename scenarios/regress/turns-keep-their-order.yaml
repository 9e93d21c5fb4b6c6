# yaml-language-server: $schema=../schema.json
#
# n8 and n9 return just after n7 was elected. Both give the four reserved nodes time, which ends for both at once.
version: 1
name: turns-keep-their-order
description: The highest well node takes over first when the patience with reserved ones ends.
seed: 4
duration: 30s
nodes: 14
timing: {election_timeout: 3s}
network:
  default: {latency: 1ms, loss: 0%}
workload:
  - {submit: 5/s, from: n1, stop: 20s, clients: 0}
faults:
  - {at: 0s, disk: {node: [n10, n11, n12, n13], fault: slow, latency: 600ms}}
  - {at: 5s, isolate: [n8, n9], for: 5s}
  - {at: 10s, crash: n14}
expect:
  settle: 9s
  leader_changes: 2
  final_leader: n9
