# yaml-language-server: $schema=../schema.json
#
# After its fault, n5 loses as much as all others.
version: 1
name: lossy-leader-recovers
description: A leader that was replaced for its loss returns on a lossy network.
seed: 3
duration: 35s
nodes: 5
timing: {heartbeat_interval: 250ms, election_timeout: 2500ms}
network: {loss: 7%}
workload:
  - {submit: 10/s, start: 1s, stop: 30s, clients: 0}
faults:
  - {at: 5s, link: {from: all, to: n5, loss: 40%}, for: 10s}
expect: {settle: 7500ms}
