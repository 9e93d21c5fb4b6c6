# yaml-language-server: $schema=../schema.json
#
# The load comes from n3, whose links are too thin for it. Once n3 is relieved, little is committed, because its events
# wait in those links. If it took that for a light load, it would lead again every few seconds and stall the others.
version: 1
name: thin-leader-own-load
description: A relieved leader counts its own waiting events as load.
duration: 30s
nodes: 3
timing: {heartbeat_interval: 160ms, answer_timeout: 240ms, election_timeout: 2200ms}
network:
  default: {latency: 2ms, loss: 0%}
workload:
  - {submit: 4/s, stop: 30s, size: 20, clients: 0}
  - {submit: 6/s, from: n3, start: 2s, stop: 30s, size: 15000, clients: 0}
faults:
  - {at: 2s, link: {from: n3, to: all, bandwidth: 630kbit}}
expect:
  settle: 6600ms
  invariants: all
  at_most: {leader: 12}
