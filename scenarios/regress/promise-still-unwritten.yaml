# yaml-language-server: $schema=../schema.json
#
# The first write on the slow disk of n3 is its promise to n2. A claim would wait behind it, and come too late.
version: 1
name: promise-still-unwritten
description: A node does not take over before its slow disk has shown itself.
duration: 20s
nodes: 3
group: {takeover: eager}
network:
  default: {latency: 1ms, loss: 0%}
faults:
  - {at: 0s, cut: {from: all, to: n3}, for: 4s}
  - {at: 1s, disk: {node: n3, fault: slow, latency: 4s}}
expect:
  sent_at_most: {CLAIM: 2}
