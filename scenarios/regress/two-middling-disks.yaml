# yaml-language-server: $schema=../schema.json
#
# Some writes of n4 wait for one sync, which is quick enough, and others for two.
version: 1
name: two-middling-disks
description: A node that stalls now and then does not take the lead only to lose it.
seed: 7110421
duration: 60s
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}, {name: n4, id: 4}, {name: n5, id: 5}]
group: {takeover: eager}
network:
  default: {latency: 1ms..2ms, loss: 0%, reorder: 276819ppm, bandwidth: 10Mbit}
disk: {latency: 0s..3ms}
workload:
  - {submit: 1/186ms, from: [n3, n2, n1], start: 4ms, stop: 60s, size: 20, clients: 0}
faults:
  - {at: 8025ms, disk: {node: n5, fault: slow, latency: 410ms}}
  - {at: 436ms, disk: {node: n4, fault: slow, latency: 350ms}}
