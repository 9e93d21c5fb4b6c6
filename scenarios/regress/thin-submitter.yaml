# yaml-language-server: $schema=../schema.json
#
# The events of n1 wait in its own links, so it has no reason to complain.
version: 1
name: thin-submitter
description: A follower with thin links does not make the others probe the leader.
duration: 60s
nodes: 5
network: {loss: 0%}
workload:
  - {submit: 10/s, from: n1, start: 2s, stop: 55s, size: 1000, clients: 0}
faults:
  - {at: 5s, link: {from: n1, to: all, bandwidth: 47kbit}}
expect:
  sent_at_most: {PROBE: 1500, COORDINATOR: 4}
