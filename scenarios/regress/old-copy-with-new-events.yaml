# yaml-language-server: $schema=../schema.json
#
# The disk of n1 has gone back, so it gives the ids of its lost events to new ones while it waits for n3. Then n3 notices
# it, and n1 drops its state before any of those has left it.
version: 1
name: old-copy-with-new-events
description: Events that a node with an old disk accepts during the wait do no harm.
duration: 60s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, start: 2s, stop: 30s, clients: 0}
faults:
  - {at: 5s, crash: n2, until: 15s}
  - {at: 8s, disk: {node: n1, fault: rollback}}
  - {at: 13s, crash: n1, until: 15s}
  - {at: 13s, crash: n3, until: 20s}
expect:
  delivered: all
