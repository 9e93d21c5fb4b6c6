# yaml-language-server: $schema=../schema.json
#
# n5 returns each time just when n4 claims, and wins. It never followed another leader, so its back-off did not grow.
version: 1
name: back-in-time
description: A leader that is given up again and again stops running.
seed: 9
duration: 180s
nodes: 5
network: {loss: 0%, links: []}
workload: [{submit: 4/s, from: [n1, n2, n3], start: 3s, stop: 160s, clients: 0}]
faults: [{every: 1549ms, from: 5s, until: 160s, for: 508ms, isolate: n4}, {every: 4462ms, from: 5s, until: 160s, for: 2030ms, isolate: n5}]
expect:
  at_most: {role: 110}
