# yaml-language-server: $schema=../schema.json
#
# n1 has lost its memory, and it and the leader n5 do not reach each other. It needs the leader's answer to take part
# again: neighbours ask for it. Then n2 and n3 crash: the group can only go on because n1 votes again.
version: 1
name: recover-by-relay
description: A node that reaches the leader only through others gets its memory back.
duration: 60s
nodes: 5
group: {storage: volatile}
workload:
  - {submit: 20/s, from: [n4, n5], start: 2s, stop: 55s, clients: 0}
faults:
  - {at: 10s, cut: {from: n1, to: n5, both: true}}
  - {at: 15s, crash: n1, for: 1s}
  - {at: 30s, crash: [n2, n3]}
expect:
  at_least: {ack: 1000}
