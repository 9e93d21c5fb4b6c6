# yaml-language-server: $schema=../schema.json
#
# The nodes are programs. Each sends a new value to the others, once. For five seconds n0 is cut off. What is sent in that
# time never arrives, though it was acknowledged: the last reads show what is missing.
# This is a demonstration: it passes only if `lost-broadcast` is violated, and no other rule.
# broadcast.yaml has the same cut, and a program that repeats each value until it is confirmed.
# Look at: `lost-broadcast` names a value, the node that acknowledged it, and the one that lacks it.
version: 1
name: broadcast-once
description: A program that sends each value only once loses those that are sent while a node is cut off.
duration: 30s

nodes: [n0, n1, n2]   # as `maelstrom test --node-count 3` names them
program: python3 broadcast_once.py
network: {default: {loss: 0%}}   # so that nothing is lost but by the cut

workload:
  - {test: broadcast, rate: 10/s}

faults:
  - {at: 5s, isolate: n0, for: 5s}

expect:
  violations: [lost-broadcast]
