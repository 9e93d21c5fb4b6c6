# yaml-language-server: $schema=../schema.json
#
# n1 complains, but the link from n2 carries the load.
version: 1
name: one-thin-link-to-the-leader
description: One thin link does not depose the leader.
duration: 60s
nodes: 3
network: {loss: 0%}
workload:
  - {submit: 10/s, from: n1, start: 2s, stop: 55s, size: 1000, clients: 0}
faults:
  - {at: 5s, link: {from: n1, to: n3, bandwidth: 47kbit}}
expect:
  sent_at_most: {COORDINATOR: 2}
