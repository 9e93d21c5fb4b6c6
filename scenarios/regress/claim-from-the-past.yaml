# yaml-language-server: $schema=../schema.json
#
# The first claims of n3 arrive when n2 has long been leading. Its voters keep it, and it only renews its term.
version: 1
name: claim-from-the-past
description: A late claim of a higher node stops no events.
duration: 14s
nodes: 3
timing: {detector: fixed, fixed_timeout: 20s}
network: {latency: 5ms, loss: 0%}
workload:
  - {submit: 10/s, from: n1, start: 4s, stop: 13s, clients: 0}
faults:
  - {at: 990ms, link: {from: n3, to: all, latency: 6s}}
  - {at: 990ms, link: {from: all, to: n3, latency: 700ms}}
expect:
  settle: 15s
  acked_within: 500ms
