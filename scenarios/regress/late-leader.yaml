# yaml-language-server: $schema=../schema.json
#
# The link from the leader to n1 carries less than the load, and what waits there takes a minute to arrive. n1 heard the
# leader all that time, though late, and asked it for entries whose answers came late, too. Now a node that gets the
# leader's heartbeats much sooner by others asks these others.
version: 1
name: late-leader
description: A node whose link from the leader has a long queue gets its entries from others.
duration: 30s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 1/100ms, from: n2, start: 2s, stop: 7s, size: 20000, clients: 0}
  - {event: x, from: n1, at: 20s}
faults:
  - {at: 2s, link: {from: n3, to: n1, bandwidth: 80kbit}}
expect:
  invariants: all
  delivered: all
  final_leader: n3
