# yaml-language-server: $schema=../schema.json
#
# n3 is cut off for a little less than the detection time, again and again. It was given up only now and then, and had
# forgotten its back-off in between.
version: 1
name: brief-isolations
description: A node that is often almost given up stops taking over.
duration: 180s
nodes: 3
network: {loss: 0%, links: []}
workload: [{submit: 4/s, from: [n1, n2], start: 3s, stop: 160s, clients: 0}]
faults: [{every: 2611ms, from: 5s, until: 160s, for: 1770ms, isolate: n3}]
expect:
  leader_at: {150s: n2}
