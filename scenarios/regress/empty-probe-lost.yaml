# yaml-language-server: $schema=../schema.json
#
# n3 is relieved for its thin links, and tries them until they are good again. Every other one of its first PROBEs is lost.
version: 1
name: empty-probe-lost
description: Lost probes do not keep a node with good links from the lead.
duration: 40s
nodes: 3
timing: {heartbeat_interval: 500ms}
network:
  default: {latency: 2ms, loss: 0%}
workload:
  - {submit: 20/s, from: [n1, n2], start: 2s, stop: 12s, size: 5000, clients: 0}
faults:
  - {at: 2s, link: {from: n3, to: all, bandwidth: 256kbit}, for: 10s}
messages:
  - {from: n3, to: n1, type: PROBE, nth: 1, drop: true}
  - {from: n3, to: n1, type: PROBE, nth: 3, drop: true}
  - {from: n3, to: n1, type: PROBE, nth: 5, drop: true}
  - {from: n3, to: n1, type: PROBE, nth: 7, drop: true}
  - {from: n3, to: n1, type: PROBE, nth: 9, drop: true}
  - {from: n3, to: n1, type: PROBE, nth: 11, drop: true}
  - {from: n3, to: n1, type: PROBE, nth: 13, drop: true}
  - {from: n3, to: n1, type: PROBE, nth: 15, drop: true}
  - {from: n3, to: n1, type: PROBE, nth: 17, drop: true}
  - {from: n3, to: n1, type: PROBE, nth: 19, drop: true}
  - {from: n3, to: n2, type: PROBE, nth: 1, drop: true}
  - {from: n3, to: n2, type: PROBE, nth: 3, drop: true}
  - {from: n3, to: n2, type: PROBE, nth: 5, drop: true}
  - {from: n3, to: n2, type: PROBE, nth: 7, drop: true}
  - {from: n3, to: n2, type: PROBE, nth: 9, drop: true}
  - {from: n3, to: n2, type: PROBE, nth: 11, drop: true}
  - {from: n3, to: n2, type: PROBE, nth: 13, drop: true}
  - {from: n3, to: n2, type: PROBE, nth: 15, drop: true}
  - {from: n3, to: n2, type: PROBE, nth: 17, drop: true}
  - {from: n3, to: n2, type: PROBE, nth: 19, drop: true}
expect:
  at_least: {leader: 9}   # three terms
  final_leader: n3
