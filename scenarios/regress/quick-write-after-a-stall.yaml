# yaml-language-server: $schema=../schema.json
#
# The timed write of n5 is quick by chance, before its disk counts as slow.
version: 1
name: quick-write-after-a-stall
description: A node that has just stalled does not claim after one quick write.
seed: 94
duration: 60s
nodes: 5
group: {takeover: eager}
timing: {heartbeat_interval: 120ms, answer_timeout: 300ms, election_timeout: 2500ms}
network: {loss: 0%, latency: 50ms..100ms}
workload:
  - {submit: 2/s, from: n1, start: 2s, stop: 55s, clients: 0}
faults:
  - {at: 0s, crash: n5, for: 3s}
  - {at: 0s, disk: {node: n5, fault: slow, latency: 0s..370ms}}
expect: {settle: 7500ms}
