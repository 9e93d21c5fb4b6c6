# yaml-language-server: $schema=../schema.json
#
# n1 restarts and learns of the leader from an ORDER, which has no heartbeat counter. Then the leader stops. n1 took the
# old counter in the next heartbeat of n2 for a sign of life, and refused the claim of n2 for almost half a second more.
version: 1
name: old-counter-after-restart
description: A follower that has just restarted does not delay the fail-over.
duration: 20s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 50/s, from: n2, start: 2s, stop: 15s, clients: 0}
faults:
  - {at: 5s, crash: n1}
  - {at: 10350ms, restart: n1}
  - {at: 10410ms, pause: n3, for: 5s}
expect:
  invariants: all
  leader_within: 2700ms
