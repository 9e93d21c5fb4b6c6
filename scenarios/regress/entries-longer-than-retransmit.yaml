# yaml-language-server: $schema=../schema.json
#
# An entry takes 63 ms on a link, and is repeated after 5 ms.
version: 1
name: entries-longer-than-retransmit
description: Repeats of entries of some kilobytes do not fill the links.
duration: 40s
nodes: 3
timing: {retransmit: 5ms}
network: {loss: 0%, bandwidth: 1Mbit}
workload:
  - {submit: 3/s, start: 5s, stop: 30s, size: 7800, clients: 0}
expect: {acked_within: 3s}
