# yaml-language-server: $schema=../schema.json
#
# That latency lowers the number of answers that n1 needs.
version: 1
name: lossy-beside-distant
description: A lossy node does not regain the lead by chance from a leader with some latency.
seed: 98
duration: 60s
nodes: [{name: n1, id: 3}, {name: n2, id: 2}, {name: n3, id: 1}]
group: {snapshot_every: 8}
timing:
  heartbeat_interval: 168ms
  detector: fixed
  fixed_timeout: 1596ms
  answer_timeout: 514ms
  election_timeout: 2668ms
  retransmit: 195ms
  hold_timeout: 4457ms
network:
  default: {latency: {lognormal: [36ms, 52ms]}, loss: 0%, bandwidth: 10Mbit}
  links:
    - {from: n1, to: all, loss: 32%}
disk: {latency: 0s..3ms}
workload:
  - {submit: 1/1317ms, start: 2291ms, stop: 60s, size: 19, clients: 0}
expect: {settle: 8004ms}
