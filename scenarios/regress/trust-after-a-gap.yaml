# yaml-language-server: $schema=../schema.json
#
# n1 and n2 had heard little from the leader when it fell silent for 2 s. That one long gap among few made them so patient
# that they trusted it for 6 s when it was gone for good. Now no gaps make a node much more patient than usual, and a node
# that hears that others have given up the leader waits only for the usual time.
version: 1
name: trust-after-a-gap
description: One long gap between the first heartbeats does not make nodes trust a dead leader for long.
duration: 30s
nodes: 3
timing: {phi_acceptable_pause: 2178ms, election_timeout: 6149ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: [n1, n2], start: 1s, stop: 25s, clients: 0}
faults:
  - {at: 2s, isolate: n3, for: 2s}
  - {at: 5s, isolate: n3}
expect:
  invariants: all
  leader_within: 5500ms
