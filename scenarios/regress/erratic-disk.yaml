# yaml-language-server: $schema=../schema.json
#
# Many writes of the highest node are quick enough to pass a rehearsal, and the others would cost it the lead.
version: 1
name: erratic-disk
description: A node whose disk has stalled keeps testing it.
seed: 276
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
