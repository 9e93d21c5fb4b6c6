# yaml-language-server: $schema=../schema.json
#
# Nothing is written but the claims of n4, and each waits for its disk longer than the voters wait for it.
version: 1
name: idle-slow-disk
description: A node whose disk makes its claims fail stops claiming.
seed: 235
duration: 40s
nodes: 4
timing: {heartbeat_interval: 250ms, answer_timeout: 400ms, election_timeout: 2560ms}
network: {loss: 0%}
faults:
  - {at: 10ms, disk: {node: n4, fault: slow, latency: 410ms}}
expect:
  settle: 7680ms
  final_leader: n3
