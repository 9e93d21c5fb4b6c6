# yaml-language-server: $schema=../schema.json
#
# A round trip to n3 takes less than a second, but one send window in that time is too little for the load.
version: 1
name: satellite-leader
description: A distant leader that limits the throughput is replaced.
duration: 30s
nodes: 3
network: {loss: 0%}
workload:
  - {submit: 50/s, from: n1, start: 5s, size: 8000, clients: 0}
faults:
  - {at: 3s, link: {from: n3, to: all, both: true, latency: 350ms}}
expect:
  final_leader: n2
