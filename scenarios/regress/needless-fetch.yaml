# yaml-language-server: $schema=../schema.json
#
# Only n1 has the last entry of n5. It promises before n3 does, and then its answers are lost.
version: 1
name: needless-fetch
description: A claimant leads without the best log once a quorum with no better ones has promised.
duration: 8s
nodes: 5
network:
  default: {latency: 1ms, loss: 0%}
  links:
    - {from: n3, to: n4, latency: 20ms}
workload:
  - {event: last, from: n5, at: 3s}
faults:
  - {at: 2990ms, cut: {from: n5, to: [n2, n3, n4]}, for: 11ms}
  - {at: 3002ms, crash: n5}
  - {when: {kind: send, type: FETCH}, cut: {from: n1, to: n4}}
expect:
  leader_within: 1100ms
