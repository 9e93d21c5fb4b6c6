# yaml-language-server: $schema=../schema.json
#
# n4 hears n1 only, but does not know yet that the others cannot reach it. Its claim deposed the leader, got too few promises,
# and was followed by another such claim: the group waited 3 s for it each time. Now a node whose claim got no answer says
# that it is reserved, and the next one leads.
version: 1
name: claim-without-echo
description: After a claim that nobody could answer, others go first.
duration: 12s
nodes: 4
timing: {heartbeat_interval: 207ms, election_timeout: 4117ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {event: a, from: n1, at: 5s}
faults:
  - {at: 0s, isolate: n4, for: 4s}
  - {at: 4400ms, cut: {from: [n3, n2], to: n4}}
expect:
  settle: 12351ms
  invariants: all
  leader_within: 2s
