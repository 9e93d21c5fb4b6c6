# yaml-language-server: $schema=schema.json
#
# First a follower lies, then the leader: a false rank, huge epochs, a second leader, entries that contradict the log. The others
# refuse each lie and name its sender. Nobody stops, and there is no election.
version: 1
name: liar
description: Members send well-formed nonsense; it is refused and named, and the group goes on undisturbed.
duration: 50s
nodes: 5

workload:
  - {submit: 10/s, start: 2s, stop: 30s}

faults:
  - {at: 5s, liar: n2, for: 10s}
  - {at: 20s, liar: leader, for: 10s}

expect:
  invariants: all
  final_leader: n5
  delivered: all
  at_least: {lie: 300}
  at_most: {crash: 0, suspect: 0}
