# yaml-language-server: $schema=../schema.json
#
# n9 is relieved. The rehearsals of n8 take several round trips of 0.4 s, and n7 must not lead in between.
version: 1
name: turn-of-a-distant-node
description: A lower node does not overtake a distant one that is about to take over.
seed: 880181151
duration: 87118ms
nodes:
  - {name: n1, id: 1}
  - {name: n2, id: 2}
  - {name: n3, id: 3}
  - {name: n4, id: 4}
  - {name: n5, id: 5}
  - {name: n6, id: 6}
  - {name: n7, id: 7}
  - {name: n8, id: 8}
  - {name: n9, id: 9}
network:
  default: {latency: 47ms..48ms, loss: 0%, duplicate: 21370ppm, reorder: 174650ppm, bandwidth: 10Mbit}
  links:
    - {from: n7, to: all, both: true, bandwidth: 205kbit}
disk: {latency: 0s..6ms}
workload:
  - {submit: 1/105ms, from: [n6, n5, n4, n3, n2, n1], start: 1913ms, stop: 60s, size: 25, clients: 0}
faults:
  - {at: 1ms, link: {from: all, to: n9, both: true, latency: 107ms, loss: 19%}}
  - {at: 1ms, link: {from: all, to: n8, latency: 368ms}}
  - {at: 60001ms, calm: all}
expect:
  invariants: all
