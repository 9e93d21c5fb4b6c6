# yaml-language-server: $schema=../schema.json
#
# The wait before a repeat doubles. After two lost CLAIMs it would be longer than what is left of the claim, and the third
# CLAIM would never leave. So no wait is longer than half of the time that a claim has.
version: 1
name: claim-repeated-in-time
description: A claimant sends CLAIM a third time before its claim runs out.
duration: 10s
nodes: 2
timing: {heartbeat_interval: 100ms, answer_timeout: 500ms, retransmit: 200ms}
network:
  default: {latency: 5ms, loss: 0%}
messages:
  - {from: n2, to: n1, type: CLAIM, nth: 1, drop: true}
  - {from: n2, to: n1, type: CLAIM, nth: 2, drop: true}
expect:
  invariants: all
  leader_within: 1s
