# yaml-language-server: $schema=../schema.json
#
# The links of n5 carry a quarter of the load, so its own report of that would come many seconds late.
version: 1
name: report-in-a-queue
description: Followers replace a leader whose messages fall behind.
duration: 20s
nodes: 5
network:
  loss: 0%
  links: [{from: n5, to: all, bandwidth: 4kbit}]
workload:
  - {submit: 4/s, from: [n1, n2, n3, n4], start: 3s, stop: 5s, clients: 0}
expect:
  acked_within: 8s
