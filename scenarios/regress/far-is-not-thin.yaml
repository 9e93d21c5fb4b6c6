# yaml-language-server: $schema=../schema.json
#
# A round trip takes longer than a heartbeat interval, so much is always on its way. That is no queue, and no other leader would do
# better.
version: 1
name: far-is-not-thin
description: A leader whose voters are far away is not relieved for it.
duration: 60s
nodes: 3

network:
  default: {latency: 450ms, loss: 0%}

workload:
  - {submit: 5/s, start: 5s, stop: 45s, size: 20000, clients: 0}

expect:
  invariants: all
  acked_within: 2s
  at_most: {leader: 3}
