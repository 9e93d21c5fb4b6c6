# yaml-language-server: $schema=../schema.json
#
# The send window keeps the queue of n3 at 0.3 s, while ever more events wait at n1.
version: 1
name: megabits-too-few
description: A leader whose links carry megabits, but less than the load, is replaced.
duration: 60s
nodes: 3
network: {loss: 0%}
workload:
  - {submit: 20/s, from: n1, start: 2s, stop: 55s, size: 40000, clients: 0}
faults:
  - {at: 5s, link: {from: n3, to: all, bandwidth: 4Mbit}}
expect:
  leader_at: {15s: n2, 50s: n2}
  delivered: all
