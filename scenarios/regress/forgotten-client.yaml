# yaml-language-server: $schema=../schema.json
#
# A client submits a write at n1, which is cut off, and again at n2. When n1 returns with its copy, the group has forgotten
# that client. If it took the copy for a new event, the copy would undo the later write.
version: 1
name: forgotten-client
description: A copy of an event arrives after its client is forgotten, and is rejected as uncertain.
duration: 40s
nodes: 3
group: {remembered_clients: 1, snapshot_every: 5}
workload:
  - {event: alice, from: n1, at: 6s, kv: put owner alice, client: first, number: 1}
  - {event: alice-again, from: n2, at: 7s, kv: put owner alice, client: first, number: 1}
  - {event: bob, from: n2, at: 8s, kv: put owner bob, client: second, number: 1}
  - {submit: 5/s, from: n2, stop: 14s, clients: 0}
faults:
  - {at: 5s, isolate: n1, for: 10s}
expect:
  delivered: [alice-again, bob]
  at_least: {reject: 1}
