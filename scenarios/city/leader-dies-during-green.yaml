# yaml-language-server: $schema=../schema.json
#
# Five times the leader crashes when a lamp changes, first when it turns green. It has the GREEN in its log, but the
# next leader may learn of it late. The new leader has the log of a quorum, which contains this GREEN. It waits until
# the lamps report RED, or until their leases are over by its own clock, counted from when it learnt of them.
# The lamps of the crashed node finish their green, turn yellow and red, and stay red until it is back.
version: 1
name: leader-dies-during-green
description: The leader crashes right after a lamp has turned green; the next leader waits for its end.
duration: 240s

nodes: 5
workload:
  - lights: {intersections: 2, approaches: 4, green: 5s, yellow: 2s, all_red: 1s, lamp_drift: 200ppm}

faults:
  - {when: {kind: light, nth: 3}, crash: leader, for: 8s}
  - {when: {kind: light, nth: 20}, crash: leader, for: 8s}
  - {when: {kind: light, nth: 37}, plus: 30ms, crash: leader, for: 8s}
  - {when: {kind: light, nth: 60}, crash: leader, for: 8s}
  - {when: {kind: light, nth: 80}, plus: 10ms, crash: leader, for: 8s}

expect:
  invariants: [no_conflicting_green, yellow_time, no_starvation, durability]
  final_leader: highest
  at_least: {crash: 5, light: 300}
