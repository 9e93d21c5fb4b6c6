# yaml-language-server: $schema=../schema.json
#
# Many epochs pass while n3 is away, and each has a leader. n3 has none of their entries, but hears that they are over. So its
# claim is no longer than a first one: when its CLAIMs are lost, it soon begins anew, and does not repeat them ever more rarely.
version: 1
name: claim-after-many-leaders
description: Epochs that had a leader do not make a claim longer, even if the claimant lacks their entries.
duration: 70s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
messages:
  - {from: n3, to: n1, type: CLAIM, nth: 2, drop: true}
  - {from: n3, to: n1, type: CLAIM, nth: 3, drop: true}
  - {from: n3, to: n1, type: CLAIM, nth: 4, drop: true}
  - {from: n3, to: n1, type: CLAIM, nth: 5, drop: true}
  - {from: n3, to: n1, type: CLAIM, nth: 6, drop: true}
  - {from: n3, to: n1, type: CLAIM, nth: 7, drop: true}
  - {from: n3, to: n1, type: CLAIM, nth: 8, drop: true}
  - {from: n3, to: n1, type: CLAIM, nth: 9, drop: true}
  - {from: n3, to: n1, type: CLAIM, nth: 10, drop: true}
  - {from: n3, to: n1, type: CLAIM, nth: 11, drop: true}
faults:
  - {at: 5s, crash: n3, for: 40s}
  - {every: 3s, from: 10s, until: 40s, crash: n2, for: 300ms}
  - {at: 44s, crash: n2}
expect:
  final_leader: n3
  leader_within: 8s
