# yaml-language-server: $schema=../schema.json
#
# The events of n3 wait for its own disk. If it complained of the leader for that, the bound for a slow leader would fall
# below the round trip between the regions, and n1 and n2 would take the lead from each other without end.
version: 1
name: slow-disk-between-regions
description: Three regions, and the disk of the leader becomes slow; the lead moves once.
duration: 120s

nodes: 3
timing: {heartbeat_interval: 200ms}

network:
  default: {latency: 110ms, loss: 0%}
  links: [{from: n3, to: n1, both: true, latency: 15ms}]

workload:
  - {submit: 20/s, clients: 0}  # a client would leave n3

faults:
  - {at: 20s, disk: {node: n3, fault: slow, latency: 1s}}

expect:
  leader_changes: 3
