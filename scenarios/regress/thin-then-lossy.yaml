# yaml-language-server: $schema=../schema.json
#
# n5 fails many rehearsals while its links are thin. Afterwards they lose no more than all others.
version: 1
name: thin-then-lossy
description: A node that has often failed its rehearsals still passes them on a lossy network.
seed: 20
duration: 30s
nodes: 5
timing: {heartbeat_interval: 250ms, election_timeout: 2500ms}
network: {loss: 6%}
workload:
  - {submit: 20/s, from: n1, start: 1s, stop: 18s, size: 1000, clients: 0}
faults:
  - {at: 0s, crash: n5, for: 3s}
  - {at: 0s, link: {from: n5, to: all, bandwidth: 100kbit}, for: 18s}
expect: {settle: 7500ms}
