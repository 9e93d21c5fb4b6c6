# yaml-language-server: $schema=../schema.json
#
# n3 is dead, and n2 restarts. n1 has run all the time, so nobody waits for n3.
version: 1
name: restart-beside-a-running-member
description: Only a group that starts again as a whole waits for its missing voters.
duration: 30s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: n1, stop: 15s, clients: 0}
faults:
  - {at: 5s, crash: n3}
  - {at: 10s, crash: n2, for: 5s}
expect:
  leader_within: 3s
