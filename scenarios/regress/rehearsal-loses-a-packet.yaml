# yaml-language-server: $schema=../schema.json
#
# As rehearsal-loses-a-probe, but over TCP, which takes longer than this heartbeat interval to repeat a packet.
version: 1
name: rehearsal-loses-a-packet
description: A single repeated packet does not fail a rehearsal.
duration: 30s
nodes: 21
timing: {heartbeat_interval: 150ms, election_timeout: 1500ms}
network:
  transport: tcp
  default: {latency: 5ms, loss: 1.5%}
faults:
  - {at: 5s, disk: {node: n21, fault: slow, latency: 1s}, for: 10s}
  - {at: 15s, crash: [n1, n2, n3, n4, n5, n6, n7, n8, n9, n10]}
workload:
  - {submit: 1/s, from: n11, stop: 24500ms, clients: 0}
expect:
  final_leader: n21
  settle: 5500ms
