# yaml-language-server: $schema=../schema.json
#
# Two leaders change the voters: n5 takes away n1's vote, and n4, which does not know yet that it is deposed, gives n6 one.
# n5's change is in logs that must win, and without n2 and n3 it can never commit: of its four voters, two are left. So there
# can be no leader. The judge knew only the last change, and expected one.
version: 1
name: two-changes-of-voters
description: A group that has lost a quorum by a change that is not committed yet is not expected to have a leader.
duration: 12s
nodes: 6
timing: {heartbeat_interval: 296ms, election_timeout: 3033ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {join: n5, at: 1s}
  - {leave: n1, at: 1500ms}
  - {join: n6, at: 2s}
faults:
  - {at: 0s, crash: n3}
  - {at: 1500ms, cut: {from: [n1, n2, n5], to: n4}, for: 1s}
  - {at: 2s, crash: n2}
expect:
  settle: 9099ms
  invariants: all
