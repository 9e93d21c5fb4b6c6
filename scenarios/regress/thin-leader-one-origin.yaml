# yaml-language-server: $schema=../schema.json
#
# The leader's links carry four fifths of the load, which all comes from n1. n1 stops submitting at its window, so the window of
# the leader was never full: it never found its links saturated, and events waited for more than a minute.
version: 1
name: thin-leader-one-origin
description: A leader with thin links is relieved also if the load waits at the node that submits it.
duration: 60s
nodes: 3

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {submit: 5/s, from: n1, start: 5s, stop: 45s, size: 20000, clients: 0}

faults:
  - {at: 2s, link: {from: n3, to: all, bandwidth: 650kbit}}

expect:
  invariants: all
  leader_at: {15s: n2, 44s: n2}
  acked_within: 5s
