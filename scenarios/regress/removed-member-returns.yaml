# yaml-language-server: $schema=../schema.json
#
# n1 was removed while it was dead. When it starts again, it takes itself for a voter, learns from the log that it is none,
# and stops. Started once more, it joins anew: then n2 and n3 can crash, since n1, n4 and n5 are a quorum of five.
version: 1
name: removed-member-returns
description: A removed member comes back, learns of its removal and stops; then it joins again.
duration: 70s
nodes: 5
workload:
  - {submit: 20/s, from: [n4, n5], start: 2s, stop: 60s, clients: 0}
faults:
  - {at: 10s, crash: n1}
  - {at: 12s, remove: n1}
  - {at: 20s, restart: n1}
  - {at: 30s, restart: n1}
  - {at: 40s, crash: [n2, n3]}
expect:
  at_least: {leave: 1, crash: 4, ack: 1100}
