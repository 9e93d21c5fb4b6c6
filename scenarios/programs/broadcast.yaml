# yaml-language-server: $schema=../schema.json
#
# The nodes are programs. Each repeats a new value until the others have confirmed it. So a cut of five seconds costs
# time only, and neither do the messages matter that the network loses by default, one in a hundred.
# broadcast-once.yaml has the same cut, and a program that sends each value once.
# Look at: `visible everywhere`, the time until every node has a value. The longest is that of the cut.
version: 1
name: broadcast
description: A program that repeats each value until it is confirmed loses none when a node is cut off.
duration: 30s

nodes: [n0, n1, n2]   # as `maelstrom test --node-count 3` names them
program: python3 broadcast.py

workload:
  - {test: broadcast, rate: 10/s}

faults:
  - {at: 5s, isolate: n0, for: 5s}
