# yaml-language-server: $schema=../schema.json
#
# The lag of n2 stays below two heartbeat intervals, so it keeps the lead, and events wait for its links. A short
# `election_timeout` changes nothing about that.
version: 1
name: jittery-leader-stays
description: A leader that is not slow enough to be replaced sets the pace.
seed: 9500016149
duration: 25s
nodes: [{name: n1, id: 1}, {name: n2, id: 2, rank: 2}, {name: n6, id: 6}]
timing: {election_timeout: 132ms}
network:
  default: {latency: 5ms, loss: 0%, reorder: 267319ppm}
workload:
  - {event: a, from: n6, at: 17s}
faults:
  - {at: 0s, link: {from: n2, to: [n1, n6], latency: 1ms..1796ms}}
expect:
  invariants: all
