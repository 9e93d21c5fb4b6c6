# yaml-language-server: $schema=../schema.json
#
# n3 was away and claims to lead. It fetches the log from n1, piece by piece, and some pieces are lost. After each loss it waited
# twice as long before it asked again, in the end longer than its claim lasts. So one more loss ended the claim.
version: 1
name: one-lost-answer-of-many
description: A claimant asks again before its claim fails for want of an answer.
duration: 16s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 40/s, from: n2, start: 5s, stop: 7s, size: 20000, clients: 0}
messages:
  - {from: n1, to: n3, type: ENTRIES, nth: 2, drop: true}
  - {from: n1, to: n3, type: ENTRIES, nth: 4, drop: true}
  - {from: n1, to: n3, type: ENTRIES, nth: 6, drop: true}
  - {from: n1, to: n3, type: ENTRIES, nth: 8, drop: true}
faults:
  - {at: 2s, isolate: n3, for: 7s}
  - {at: 8s, crash: n2}
expect:
  leader_within: 5500ms
