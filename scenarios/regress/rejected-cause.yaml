# yaml-language-server: $schema=../schema.json
#
# The first event of a chain is lost with n1, so the second one is rejected after `hold_timeout`.
version: 1
name: rejected-cause
description: An event that depends on a rejected one is rejected too.
duration: 20s
nodes: 3
network: {latency: 5ms, loss: 0%}
workload:
  - {event: lost, from: n1, at: 4s}
  - {event: second, from: n2, at: 5s, after: lost}
  - {event: third, from: n3, at: 6s, after: second}
faults:
  - {when: {kind: submit, node: n1}, crash: n1}
expect:
  at_least: {reject: 2}
