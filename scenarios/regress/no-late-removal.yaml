# yaml-language-server: $schema=../schema.json
#
# n1 is dead when the group is asked to remove n3, its leader. The others could not go on: n2 alone is no quorum of two. So
# the removal fails, and that is final. It used to happen half a minute later, when n1 was back and nobody expected it.
version: 1
name: no-late-removal
description: A leader that cannot be removed now is not removed later either.
duration: 60s
nodes: 3
workload:
  - {submit: 10/s, from: n2, start: 2s, stop: 50s, clients: 0}
faults:
  - {at: 10s, crash: n1}
  - {at: 12s, remove: n3}
  - {at: 40s, restart: n1}
expect:
  final_leader: n3
  at_least: {ack: 470}
  at_most: {leave: 0}
