# yaml-language-server: $schema=../schema.json
#
# The report of n3 that it is slow waits in those queues for five seconds.
version: 1
name: slowly-growing-queue
description: Followers replace a leader whose queues grow hardly faster than clocks may drift.
seed: 900074829
duration: 30s
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}]
group: {takeover: never}
network:
  default: {latency: 1ms, loss: 0%, reorder: 21160ppm}
workload:
  - {submit: 1/328ms, from: [n2, n1], start: 9391ms, stop: 30s, size: 16, clients: 0}
faults:
  - {at: 1ms, link: {from: all, to: n3, both: true, bandwidth: 5kbit}}
