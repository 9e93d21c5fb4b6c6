# yaml-language-server: $schema=../schema.json
#
# n5 restarts and claims. n1 has a better log and promises at once. n3 is dead, which n5 does not suspect yet. The long
# patience is only for the better log.
version: 1
name: dead-voter-after-a-restart
description: A restarted claimant waits only briefly for a silent voter.
duration: 30s
nodes: 5
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: n1, clients: 0}
faults:
  - {at: 3s, crash: n5, until: 7s}
  - {at: 6s, crash: n3}
  - {at: 6s, crash: n4}
expect:
  leader_within: 3s
