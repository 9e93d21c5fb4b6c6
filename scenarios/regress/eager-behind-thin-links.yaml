# yaml-language-server: $schema=../schema.json
#
# The probes of n3 pass, since only the links towards it are thin.
version: 1
name: eager-behind-thin-links
description: An eager node that was slow takes over only with the whole log.
duration: 60s
nodes: 3
group: {takeover: eager}
network: {loss: 0%}
workload:
  - {submit: 10/s, from: [n1, n2], start: 2s, stop: 55s, size: 5000}
faults:
  - {at: 5s, link: {from: all, to: n3, bandwidth: 232kbit}}
expect: {final_leader: n2, leader_changes: 1}
