# yaml-language-server: $schema=../schema.json
#
# The round trip of n5 alone is just short of slow, and its loss takes many such round trips to show.
version: 1
name: distant-and-lossy
description: A leader that is both distant and lossy is replaced.
duration: 30s
nodes: [{name: n1, id: 3}, {name: n2, id: 2}, {name: n3, id: 1}, {name: n4, id: 4}, {name: n5, id: 5}]
group: {takeover: never, storage: volatile, snapshot_every: 26}
network:
  default: {loss: 0%, reorder: 49354ppm, bandwidth: 4Mbit}
workload:
  - {submit: 5/s, start: 9344ms, stop: 30s, size: 481, clients: 0}
faults:
  - {at: 7427ms, link: {from: all, to: n5, both: true, latency: 893ms, loss: 18%}}
expect:
  at_least: {leader: 10} # each node names a second leader; without takeovers, that may be any of them
