# yaml-language-server: $schema=../schema.json
#
# Two syncs of n2 look like a stall, so n1 relieves n5 first.
version: 1
name: middling-disk-follows
description: After a late relief, a node with a middling disk still takes over.
duration: 60s
nodes: [{name: n1, id: 3}, {name: n2, id: 4}, {name: n3, id: 2}, {name: n4, id: 1}, {name: n5, id: 5}]
network:
  default: {latency: {exponential: 750us}, loss: 0%, bandwidth: 4Mbit}
workload:
  - {submit: 1/110ms, from: [n1, n3, n4], start: 9549ms, stop: 60s, size: 35, clients: 0}
faults:
  - {at: 9767ms, disk: {node: n5, fault: slow, latency: 420ms}}
  - {at: 8304ms, disk: {node: n2, fault: slow, latency: 190ms}}
expect: {final_leader: n2}
