# yaml-language-server: $schema=../schema.json
#
# As last-copy-kept.yaml, but n3 has begun epoch 2 meanwhile, of which the others know nothing. If they used that number
# again, the two logs would seem to be equal.
version: 1
name: last-copy-of-a-lost-epoch
description: A group that gives up on missing voters skips epochs.
duration: 60s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 2/s, from: n3, start: 2s, stop: 12s, clients: 0}
  - {submit: 4/s, from: n2, start: 28s, stop: 38s, clients: 0}
faults:
  - {at: 5s, crash: n2, until: 15s}
  - {at: 8s, disk: {node: n1, fault: rollback}}
  - {at: 8500ms, crash: n3, for: 100ms}
  - {at: 13s, crash: n1, until: 15s}
  - {at: 13s, crash: n3, until: 40s}
expect:
  violations: [durability, prefix_agreement, honesty]
  tolerated: [monotone, bully, liveness, progress]
  final_leader: n2
