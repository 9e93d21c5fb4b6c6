# yaml-language-server: $schema=../schema.json
#
# n1 and the leader n5 do not reach each other, and n1 wants to leave the group. Its events and acknowledgements went
# through a neighbour, but not its LEAVE: so it stayed for ever, and rejected all that was submitted to it.
version: 1
name: leave-by-relay
description: A node that reaches the leader only through others wants to leave.
duration: 60s
nodes: 5
workload:
  - {submit: 20/s, from: all, start: 2s, stop: 40s, clients: 0}
  - {leave: n1, at: 15s}
faults:
  - {at: 10s, cut: {from: n1, to: n5, both: true}}
expect:
  at_least: {crash: 1, ack: 600}
