# yaml-language-server: $schema=../schema.json
#
# After many claims in vain, a claim has 9 s. n4 gets its promises and asks n1 for the best log, but n1 is gone. When n4
# suspects n1, it must give up and claim anew, or nobody leads for those 9 s.
version: 1
name: hopeless-claim
description: A claimant gives up when the peer whose log it fetches is gone.
duration: 18s

nodes: [{name: n1, id: 4}, {name: n4, id: 3}, {name: n5, id: 2}, {name: n6, id: 6}]
timing: {heartbeat_interval: 272ms, answer_timeout: 568ms, election_timeout: 2977ms}

network:
  default: {latency: 5ms, loss: 0%}

faults:
  - {at: 0s, isolate: n6, for: 500ms}
  - {at: 1s, isolate: [n4, n5], for: 1s}
  - {at: 2s, isolate: n4, for: 1s}
  - {at: 2050ms, isolate: [n4, n1], for: 4s}
  - {at: 5100ms, isolate: [n5, n1], for: 3s}
  - {at: 7s, isolate: n6}
  - {at: 7100ms, isolate: n1, for: 1500ms}
  - {at: 8500ms, isolate: n5}
  - {at: 9s, isolate: n1}
  - {at: 9s, calm: [n4, n5, n6]}

expect:
  settle: 8931ms
  invariants: all
  leader_within: 3s
