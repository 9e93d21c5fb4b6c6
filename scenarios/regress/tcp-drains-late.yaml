# yaml-language-server: $schema=../schema.json
#
# The links of n1 still hold packets of 18 s when their fault ends. No connection can be made until those are through,
# so the judge must not count that time as undisturbed.
version: 1
name: tcp-drains-late
description: Connections that a slow link has broken return long after its fault has ended.
seed: 3
duration: 100s

nodes: [{name: n1, id: 4}, {name: n3, id: 3}, {name: n4, id: 2}]
timing: {heartbeat_interval: 216ms}

network:
  transport: tcp
  default: {latency: 5ms, loss: 0%}

workload:
  - {event: a, from: n3, at: 10s}
  - {event: b, from: n1, at: 10s}

faults:
  - {at: 5300ms, link: {from: n1, to: [n3, n4], both: true, latency: 18s}, for: 50s}

expect:
  delivered: all
  acked_within: 10s
