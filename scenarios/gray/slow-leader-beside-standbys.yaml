# yaml-language-server: $schema=../schema.json
#
# The links of n2 become too thin for the load. The others are standbys and relieve nobody, so the judge names that cause
# and sets no deadline.
version: 1
name: slow-leader-beside-standbys
description: A slow leader stays if all healthy nodes are standbys.
duration: 40s
nodes: [{name: n1, standby: true}, n2, {name: n3, standby: true}]
timing: {heartbeat_interval: 127ms, answer_timeout: 390ms, election_timeout: 2712ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: n1, start: 2s, stop: 20s, size: 15kB}
faults:
  - {at: 2s, link: {from: n2, to: all, bandwidth: 450kbit}}
expect:
  final_leader: n2
