# yaml-language-server: $schema=../schema.json
#
# Each rehearsal of n3 occupies its links for two seconds.
version: 1
name: large-trials-fail
description: A node pauses between large rehearsals that fail.
duration: 60s
nodes: 3
network: {loss: 0%}
workload:
  - {submit: 20/s, from: n1, start: 2s, stop: 55s, size: 40000, clients: 0}
faults:
  - {at: 5s, link: {from: n3, to: all, bandwidth: 2Mbit}}
expect:
  sent_at_most: {PROBE: 1300}
