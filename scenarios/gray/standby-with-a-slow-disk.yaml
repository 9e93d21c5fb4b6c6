# yaml-language-server: $schema=../schema.json
#
# The events of the standby n3 wait for its own disk. That is no reason to complain of the leader, whoever it is.
version: 1
name: standby-with-a-slow-disk
description: A standby with a slow disk does not move the lead.
duration: 150s
nodes: [n1, n2, {name: n3, standby: true}]
timing: {heartbeat_interval: 200ms}
network:
  default: {latency: 110ms, loss: 0%}
  links:
    - {from: n3, to: n1, both: true, latency: 15ms}
workload:
  - {submit: 20/s}
faults:
  - {at: 20s, disk: {node: n3, fault: slow, latency: 1s}}
expect:
  leader_changes: 1
