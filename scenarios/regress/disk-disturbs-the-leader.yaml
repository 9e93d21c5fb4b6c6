# yaml-language-server: $schema=../schema.json
#
# The disk of n4 is slow enough to cost it the lead, though the judge still counts n4 as well. The terms that follow have
# that fault as their reason.
version: 1
name: disk-disturbs-the-leader
description: A fault of the leader's disk is a disturbance for `stability`.
seed: 2810
duration: 100s
nodes: [{name: n1, standby: true}, n2, n3, n4]
network:
  default: {latency: 30ms, loss: 1%}
workload:
  - {submit: 5/s, from: n4, clients: 0}
faults:
  - {at: 14452ms, disk: {node: n4, fault: slow, latency: 382ms}, for: 12948ms}
  - {at: 21101ms, isolate: n3, for: 6795ms}
expect:
  invariants: [stability]
