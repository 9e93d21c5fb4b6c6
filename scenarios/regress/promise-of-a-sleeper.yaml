# yaml-language-server: $schema=../schema.json
#
# n1 lost its memory and asked all for theirs. n2, cut off with it, answered that it had promised epoch 2, which nobody ever
# led, and fell asleep. With this answer n1 waited for a leader of epoch 2 for ever, though a quorum without n2 could tell
# it all. Now such an answer only does not count.
version: 1
name: promise-of-a-sleeper
description: A node that has lost its memory recovers, though one of those it asked has promised a later epoch and is silent.
duration: 40s
nodes: [{name: n1, id: 5}, {name: n2, id: 1}, {name: n3, id: 2}, {name: n4, id: 4}, {name: n5, id: 3}]
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: [n3, n4, n5], start: 12s, stop: 20s, clients: 0}
faults:
  - {at: 0s, disk: {node: n1, fault: rollback}}
  - {at: 1s, partition: [[n1, n2], [n3, n4, n5]], for: 10s}
  - {at: 2s, crash: n1, for: 1s}
  - {at: 10s, pause: n2}
expect:
  invariants: all
  final_leader: n1
