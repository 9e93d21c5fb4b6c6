# yaml-language-server: $schema=../schema.json
#
# The links to the leader are thin, and only the standby submits. So it must rehearse and complain, although it is reserved.
version: 1
name: standby-submits
description: A standby complains of a leader with thin inbound links, and another node takes over.
duration: 70s

nodes: [n1, n2, {name: n3, standby: true}]

network:
  default: {latency: 1ms, loss: 0%}

workload:
  - {submit: 10/s, from: n3, size: 5000, start: 5s, stop: 60s}

faults:
  - {at: 20s, link: {from: all, to: n2, bandwidth: 200kbit}}

expect:
  leader_at: {15s: n2, 45s: n1}
  leader_changes: 1
  acked_within: 8s
