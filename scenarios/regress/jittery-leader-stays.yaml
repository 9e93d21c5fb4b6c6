# yaml-language-server: $schema=../schema.json
#
# The lag of n3 stays below two heartbeat intervals, so it keeps the lead, and events wait for its links. A short
# `election_timeout` changes nothing about that.
version: 1
name: jittery-leader-stays
description: A leader that is not slow enough to be replaced sets the pace.
duration: 40s
nodes: 3
timing: {election_timeout: 132ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 1/s, from: n1, start: 17s, stop: 30s}
faults:
  - {at: 0s, link: {from: n3, to: all, latency: 1ms..1800ms, reorder: 25%}}
expect:
  invariants: [progress]
