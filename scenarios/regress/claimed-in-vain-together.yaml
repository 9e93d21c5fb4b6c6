# yaml-language-server: $schema=../schema.json
#
# n7 and n9 have failed together, and all five nodes that are left are needed for a quorum. Once, both took over from a lower
# leader in the same moment, in vain, and then tried again in the same moment: for long, lower nodes led.
version: 1
name: claimed-in-vain-together
description: Nodes that have claimed in vain together may try again together; the lower one lets the highest go first.
seed: 80013999
duration: 10s

nodes: 9
timing: {heartbeat_interval: 104ms, election_timeout: 2663ms}

network:
  default: {latency: 5ms, loss: 0%}

faults:
  - {at: 0s, crash: [n5, n7], for: 500ms}
  - {at: 1s, crash: [n7, n9], for: 10ms}
  - {at: 1500ms, crash: [n8, n1, n4, n5, n6]}
  - {at: 2s, calm: n5}

expect:
  settle: 7989ms
  invariants: all
