# yaml-language-server: $schema=../schema.json
#
# The leader writes nothing, so its disk does not matter yet. n3 has not heard of it, since its links are slow. That does
# not leave the others without a leader.
version: 1
name: idle-leader-with-a-hanging-disk
description: A troubled node need not follow a leader whose disk hangs.
duration: 8s
nodes: 5
network:
  default: {latency: 5ms, loss: 0%}
faults:
  - {at: 0s, link: {from: [n1, n2, n4, n5], to: n3, latency: 8s}}
  - {at: 1500ms, disk: {node: n5, fault: slow, latency: 3500ms}}
expect:
  invariants: [liveness]
  settle: 6s
