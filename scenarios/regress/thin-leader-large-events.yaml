# yaml-language-server: $schema=../schema.json
#
# The events need 1.6 Mbit/s, and n3 has 1. Its probes pass between the fragments, so they alone would call it quick.
version: 1
name: thin-leader-large-events
description: A leader whose links are filled by large events is replaced.
duration: 50s
nodes: 3
workload:
  - {submit: 1/s, size: 200000, from: [n1, n2], stop: 45s, clients: 0}
faults:
  - {at: 5s, link: {from: n3, to: all, both: true, bandwidth: 1Mbit}}
expect:
  leader_at: {40s: n2}
