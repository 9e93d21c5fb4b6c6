# yaml-language-server: $schema=../schema.json
#
# When n2 woke up, the heartbeats of four seconds came at once. It took their gaps of zero for a sign that the leader's
# heartbeats are very irregular, and waited longer for it when it was gone. Now short gaps are no samples.
version: 1
name: heartbeats-at-once
description: Heartbeats that have waited during a pause do not delay the next fail-over.
duration: 30s
nodes: 3
timing: {phi_acceptable_pause: 3s, phi_threshold: 30}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: n1, start: 1s, stop: 25s, clients: 0}
faults:
  - {at: 3s, pause: n2, for: 4s}
  - {at: 9s, isolate: n3}
expect:
  settle: 15s
  invariants: all
  leader_within: 5s
