# yaml-language-server: $schema=../schema.json
#
# Only n3 has the entry that removes n1. n2 leads without it, but dies before n3 has its log. n1 and n3 cannot know that
# the removal was never committed, so they need n2 for a quorum, and go on when it is back. The judge took the removal
# for undone as soon as n2 had ordered something else, and demanded a leader of the two. Found by `fuzz --learn`.
version: 1
name: removal-outlives-a-leader
description: A change of the voters counts until another entry is committed in its place.
seed: 2
duration: 40s

nodes: 3

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {leave: n1, at: 2s}

messages:
  - {from: n3, to: n2, type: FETCH, nth: 1, at: 4s}

faults:
  - {at: 0s, crash: n1, for: 1s}
  - {at: 2s, cut: {from: n3, to: [n1, n2]}, for: 1s}
  - {at: 2300ms, crash: n3, for: 1200ms}
  - {at: 3600ms, crash: n2, for: 17s}

expect:
  invariants: [liveness, bully]
