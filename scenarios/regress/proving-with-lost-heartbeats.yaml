# yaml-language-server: $schema=../schema.json
#
# With n1 down, n4 needs to hear both others.
version: 1
name: proving-with-lost-heartbeats
description: Three lost heartbeats do not restart the takeover backoff of a node.
duration: 30s
nodes: 4
timing: {detector: fixed}
network:
  default: {latency: 1ms, loss: 0%}
faults:
  - {every: 2s, from: 2s, until: 11s, crash: n4, for: 1s}
  - {at: 12s, crash: n1}
messages:
  - {from: n2, to: n4, type: HEARTBEAT, nth: 38, drop: true}
  - {from: n2, to: n4, type: HEARTBEAT, nth: 39, drop: true}
  - {from: n2, to: n4, type: HEARTBEAT, nth: 40, drop: true}
expect:
  leader_at: {24s: n4}
