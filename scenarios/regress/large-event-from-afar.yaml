# yaml-language-server: $schema=../schema.json
#
# n3 becomes distant in the middle of a large event, so it repeats fragments. If it timed those, it would take the
# answer to a first copy for a short round trip, and go on repeating.
version: 1
name: large-event-from-afar
description: A large event from a node that becomes distant is not repeated all the way.
duration: 60s
nodes: 3
timing: {heartbeat_interval: 160ms, answer_timeout: 340ms, election_timeout: 2500ms, hold_timeout: 3s}
network:
  default: {latency: 1ms, loss: 0%, bandwidth: 4Mbit}
workload:
  - {submit: 4/s, from: n1, stop: 52500ms, clients: 0}
  - {event: large, from: n3, at: 9s, size: 450000}
faults:
  - {at: 9270ms, link: {from: n3, to: all, latency: 329ms}}
expect:
  settle: 7500ms
  delivered: [large]
  sent_at_most: {FRAGMENT: 200}
