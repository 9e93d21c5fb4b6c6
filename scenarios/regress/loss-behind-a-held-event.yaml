# yaml-language-server: $schema=../schema.json
#
# The last event is lost just before the wait for a cause ends.
version: 1
name: loss-behind-a-held-event
description: The wait for a cause does not delay the repeat of a later event.
duration: 20s
nodes: 3
timing: {hold_timeout: 4s}
network: {loss: 0%}
workload:
  - {event: cause, from: n2, at: 5s}
  - {event: held, from: n1, at: 5100ms, after: [cause]}
  - {event: lost, from: n1, at: 9s}
faults:
  - {at: 4990ms, isolate: n2}
  - {at: 8995ms, link: {from: n1, to: n3, loss: 100%}, for: 10ms}
