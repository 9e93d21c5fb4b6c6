# yaml-language-server: $schema=schema.json
#
# Three of five nodes crash, one after another. The remaining two are connected, but they cannot know whether the others
# have crashed or are only cut off and have a leader of their own. So no node leads, and nothing is delivered.
# In the original bully algorithm n2 becomes leader and numbers events. If n3, n4 and n5 were cut off instead of
# crashed, both sides would do so (see split-brain.yaml).
# n1 and n2 still accept events and keep them on disk. In quorum-returns.yaml the three nodes come back.
# Look at: the last `commit` record is at 20 s, and at the end n1 and n2 name no leader. Only time with a connected
# quorum counts as time without a leader, so this does not.
version: 1
name: below-quorum
description: Three of five nodes have crashed; no node may lead, and none does.
duration: 45s

nodes: 5

workload:
  - {submit: 20/s, from: [n1, n2], start: 2s, stop: 30s, chain: 2, clients: 0}

faults:
  - {at: 10s, crash: n5}
  - {at: 15s, crash: n4}
  - {at: 20s, crash: n3}

expect:
  final_leader: none
  leader_within: 4s
  at_least: {submit: 560, crash: 3}
