# yaml-language-server: $schema=../schema.json
#
# The disk of n3 goes back while n1 is cut off, and n2 is paused when n3 starts again. n2 has the newest events of n3, and
# notices the old copy when it resumes. Otherwise n3 would give their ids to new events.
version: 1
name: old-copy-paused-witness
description: A peer notices an old copy when it meets the member, not only at a start.
duration: 50s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 10/s, stop: 30s, clients: 0}
faults:
  - {at: 8s, isolate: n1, until: 15100ms}
  - {at: 9s, disk: {node: n3, fault: rollback}}
  - {at: 15s, crash: n3, for: 100ms}
  - {at: 15s, pause: n2, for: 102ms}
expect:
  final_leader: n3
