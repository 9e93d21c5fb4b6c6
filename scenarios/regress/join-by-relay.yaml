# yaml-language-server: $schema=../schema.json
#
# n1 joins, but it and the leader n5 do not reach each other. Its JOIN goes through a neighbour, as its acknowledgements
# do. Then n2 and n3 crash: the group can only go on because n1 has a vote.
version: 1
name: join-by-relay
description: A node that reaches the leader only through others gets a vote.
duration: 60s
nodes: 5
workload:
  - {submit: 20/s, from: [n4, n5], start: 2s, stop: 55s, clients: 0}
  - {join: n1, at: 15s}
faults:
  - {at: 10s, cut: {from: n1, to: n5, both: true}}
  - {at: 30s, crash: [n2, n3]}
expect:
  at_least: {ack: 1000}
