# yaml-language-server: $schema=../schema.json
#
# With one event a second, the disk of n3 never counts as slow.
version: 1
name: seldom-written-disk
description: A node whose idle disk is too slow for a claim leaves a well leader alone.
seed: 950124668
duration: 60s
nodes:
  - {name: n1, id: 4}
  - {name: n2, id: 6}
  - {name: n3, id: 5}
  - {name: n4, id: 3}
  - {name: n5, id: 2}
  - {name: n6, id: 1}
group: {takeover: eager}
network:
  default: {latency: 1ms..3ms, loss: 0%, reorder: 153506ppm, bandwidth: 2Mbit}
workload:
  - {submit: 1/1166ms, from: [n1, n4, n5, n6], start: 827ms, stop: 60s, size: 63, clients: 0}
faults:
  - {at: 9565ms, disk: {node: n2, fault: slow, latency: 1194ms}}
  - {at: 1ms, disk: {node: n3, fault: slow, latency: 660ms}}
