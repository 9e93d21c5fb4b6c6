# yaml-language-server: $schema=../schema.json
#
# Three others are troubled, so n6 needs four of its five other links.
version: 1
name: lossy-among-many
description: A node that loses 9% takes over in a group of nine with few links to spare.
seed: 910066530
duration: 30s
nodes:
  - {name: n1, id: 1, rank: 1}
  - {name: n2, id: 6}
  - {name: n3, id: 8}
  - {name: n4, id: 7}
  - {name: n5, id: 4}
  - {name: n6, id: 9}
  - {name: n7, id: 2}
  - {name: n8, id: 5}
  - {name: n9, id: 3}
group: {storage: volatile, snapshot_every: 5}
network:
  default: {latency: {normal: [18ms, 4500us]}, loss: 0%, reorder: 76629ppm}
  links:
    - {from: n6, to: all, both: true, loss: 9%}
    - {from: n3, to: all, loss: 52%}
workload:
  - {submit: 1/762ms, from: [n4, n8, n5, n9, n7], start: 9109ms, stop: 30s, size: 59, clients: 0}
faults:
  - {at: 4533ms, link: {from: all, to: n1, latency: 1ms..3891ms}}
  - {at: 5401ms, link: {from: n2, to: all, loss: 37%}}
