# yaml-language-server: $schema=../schema.json
#
# n5, which leads, falls silent. n1 restarts meanwhile and hears of n5 from the others. Once, it trusted n5 for the usual
# time from then on, though the others had given n5 up long before, and without its promise nobody could lead.
version: 1
name: hearsay
description: A node that has only heard of its leader gives it up when the others do.
seed: 1
duration: 15s

nodes: 5
timing: {heartbeat_interval: 200ms, detector: fixed, fixed_timeout: 3s, answer_timeout: 300ms}

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {submit: 2/s, from: [n2, n3], stop: 12s, clients: 0}

faults:
  - {at: 3s, pause: n5}
  - {at: 5500ms, crash: n1, for: 100ms}
  - {at: 6100ms, pause: n4}

expect:
  invariants: all
