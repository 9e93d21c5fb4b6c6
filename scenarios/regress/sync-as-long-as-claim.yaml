# yaml-language-server: $schema=../schema.json
#
# Each claim of n4 leaves its disk just when it times out.
version: 1
name: sync-as-long-as-claim
description: A node whose disk makes its claims fail stops claiming.
seed: 275
duration: 40s
nodes: 4
timing: {heartbeat_interval: 250ms, answer_timeout: 400ms, election_timeout: 3000ms}
network: {loss: 0%}
faults:
  - {at: 0s, disk: {node: n4, fault: slow, latency: 400ms}}
expect: {settle: 9s}
