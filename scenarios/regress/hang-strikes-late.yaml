# yaml-language-server: $schema=../schema.json
#
# The disk of the leader hangs, but for long there is nothing to write. When there is, the leader falls silent, and n1 has missed
# the heartbeat that told why: so the fail-over takes as long as after a pause. The judge had counted from the fault's start.
version: 1
name: hang-strikes-late
description: A disk that hangs disturbs the group when it is first written to.
duration: 30s
nodes: 3
timing: {heartbeat_interval: 147ms, answer_timeout: 200ms, election_timeout: 2091ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {event: a, from: n1, at: 17300ms}
messages:
  - {from: n3, to: n1, type: HEARTBEAT, nth: 125, drop: true}
faults:
  - {at: 10s, disk: {node: n3, fault: hang}}
expect:
  settle: 6273ms
  invariants: all
