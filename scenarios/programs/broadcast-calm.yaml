# yaml-language-server: $schema=../schema.json
#
# The nodes are programs. Nothing fails and no message is lost, so it is enough to send each value to all others, once.
# It is the first step of an exercise: rubric.yml gives points for it, and for broadcast.yaml, where a node is cut off.
# Look at: `visible everywhere`, the time until every node has a value.
version: 1
name: broadcast-calm
description: Where no message is lost, a program may send each value once.
duration: 20s

nodes: [n0, n1, n2]   # as `maelstrom test --node-count 3` names them
program: python3 broadcast_once.py
network: {default: {loss: 0%}}

workload:
  - {test: broadcast, rate: 10/s}
