# yaml-language-server: $schema=../schema.json
#
# The events of n1 wait for its send window, and n2 would find its own link too thin.
version: 1
name: window-limits-a-submitter
description: A submitter whose link has no queue does not complain.
duration: 70s
nodes: 3
group: {takeover: eager}
network: {loss: 0%, latency: 30ms..50ms}
workload:
  - {submit: 50/s, from: n1, start: 2s, stop: 50s, size: 40000, clients: 0}
faults:
  - {at: 0s, link: {from: n2, to: all, both: true, bandwidth: 20189kbit}}
