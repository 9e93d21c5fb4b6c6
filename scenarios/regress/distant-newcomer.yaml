# yaml-language-server: $schema=../schema.json
#
# Some committed entry is always on its way to n2. The leader must give it a vote all the same.
version: 1
name: distant-newcomer
description: A distant member joins under a steady load.
duration: 25s
nodes: 2
network:
  default: {latency: 50ms, loss: 0%}
workload:
  - {submit: 40/s, from: n1, stop: 25s, clients: 0}
  - {join: n2, at: 3s}
expect:
  invariants: [membership]
