# yaml-language-server: $schema=../schema.json
#
# With these timers, the usual repeat would ask only once more before the claim ends.
version: 1
name: claim-lost-twice
description: A claim succeeds although its first CLAIM and the answer to the second are lost.
duration: 20s
nodes: 2
timing: {heartbeat_interval: 50ms, answer_timeout: 200ms, retransmit: 100ms}
network:
  default: {latency: 1ms, loss: 0%}
messages:
  - {from: n2, to: n1, type: CLAIM, nth: 1, drop: true}
  - {from: n1, to: n2, type: PROMISE, nth: 1, drop: true}
expect:
  leader_at: {380ms: n2}
