# yaml-language-server: $schema=../schema.json
#
# n3 turns slow and is replaced while it receives the second event, and its faults end just then.
version: 1
name: relieved-during-a-transfer
description: A large event is not late at the moment when a leader with thin links is replaced.
duration: 50s
nodes: 3
network: {loss: 0%}
workload:
  - {event: first, from: n2, at: 6s, size: 840000}
  - {event: second, from: n1, at: 10s, size: 720000}
faults:
  - {at: 5s, link: {from: n3, to: all, both: true, bandwidth: 870kbit}}
  - {at: 11s, link: {from: n3, to: all, latency: 1200ms}}
  - {when: {kind: send, type: COORDINATOR, node: n2}, plus: 20ms, heal: all}
