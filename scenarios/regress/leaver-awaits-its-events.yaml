# yaml-language-server: $schema=../schema.json
#
# The event of n1 waits at the leader for a cause that is slow to arrive. n1 keeps its vote until the event is decided.
version: 1
name: leaver-awaits-its-events
description: A member that leaves first sees its own events decided.
duration: 20s
nodes: 5
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {event: a, from: n2, at: 5s}
  - {event: b, from: n1, at: 5100ms, after: [a]}
  - {leave: n1, at: 5200ms}
messages:
  - {from: n2, to: n5, type: SUBMIT, nth: all, at: 9s}
expect:
  invariants: [membership]
