# yaml-language-server: $schema=../schema.json
#
# The cause of an event is lost with n1, and two leaders in turn wait for it. A partition begins between the rejection
# of that event and the delivery of those behind it.
version: 1
name: fault-at-a-rejection
description: An event is not late at the moment when the hold before it ends.
duration: 35s
nodes: 5
timing: {election_timeout: 2500ms, hold_timeout: 6s}
network: {latency: 10ms, loss: 0%}
workload:
  - {event: cause, from: n1, at: 4s}
  - {event: held, from: n2, at: 4100ms, after: [cause]}
  - {event: behind, from: n2, at: 4200ms}
  - {submit: 4/s, from: [n2, n3], start: 5s, stop: 20s, clients: 0}
faults:
  - {at: 3900ms, isolate: n1}
  - {at: 4500ms, crash: n1}
  - {at: 9s, crash: n5}
  - {when: {kind: reject}, partition: [[n2], [n3, n4]], for: 1s}
expect: {settle: 5s, delivered: [behind]}
