# yaml-language-server: $schema=../schema.json
#
# All nodes are standbys, so nobody relieves n3 when its links become too thin. The judge names that cause. It excuses
# nothing once n3 is gone.
version: 1
name: slow-standby-leads
description: A slow leader among standbys stays until it crashes, and is then replaced in time.
duration: 50s
nodes: [{name: n1, standby: true}, {name: n2, standby: true}, {name: n3, standby: true}]
timing: {heartbeat_interval: 143ms, answer_timeout: 328ms, election_timeout: 2620ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 1/219ms, from: n3, start: 5s, stop: 14500ms, size: 15000, clients: 0}
  - {event: a, from: n2, at: 14s}
  - {event: b, from: n1, at: 25s}
faults:
  - {at: 4s, link: {from: n3, to: all, bandwidth: 493kbit}}
  - {at: 20s, crash: n3}
expect:
  final_leader: n2
