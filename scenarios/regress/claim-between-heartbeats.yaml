# yaml-language-server: $schema=../schema.json
#
# The write of a claim of n4 would be almost over by its next heartbeat, which would then find the disk quick.
version: 1
name: claim-between-heartbeats
description: A node times a write before it claims.
seed: 203
duration: 40s
nodes: 4
timing: {heartbeat_interval: 180ms, answer_timeout: 310ms, election_timeout: 3840ms}
network: {loss: 0%}
faults:
  - {at: 0s, disk: {node: n4, fault: slow, latency: 440ms}}
expect: {settle: 11520ms}
