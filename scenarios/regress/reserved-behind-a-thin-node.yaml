# yaml-language-server: $schema=../schema.json
#
# The heartbeats of n7 are so old that they still call it fit.
version: 1
name: reserved-behind-a-thin-node
description: A node whose disk has recovered does not wait for a higher one that has had its time.
seed: 3027119
duration: 82s
nodes:
  - {name: n1, id: 1}
  - {name: n2, id: 2}
  - {name: n3, id: 3}
  - {name: n4, id: 4}
  - {name: n5, id: 5}
  - {name: n6, id: 6}
  - {name: n7, id: 7}
group: {snapshot_every: 16}
timing:
  heartbeat_interval: 289ms
  phi_threshold: 9.18
  phi_window: 215
  phi_min_stddev: 140ms
  phi_acceptable_pause: 1785ms
  answer_timeout: 560ms
  election_timeout: 5669ms
  retransmit: 167ms
  hold_timeout: 4663ms
network:
  default: {latency: {normal: [1ms, 250us]}, loss: 0%, duplicate: 1160ppm, bandwidth: 100Mbit}
  links:
    - {from: all, to: n7, both: true, bandwidth: 3kbit}
    - {from: n3, to: all, bandwidth: 4kbit}
disk: {latency: 0s..2ms}
workload:
  - {submit: 1/291ms, from: [n5, n4, n2, n1], start: 9566ms, stop: 15s, size: 52, clients: 0}
faults:
  - {at: 1725ms, disk: {node: n6, fault: slow, latency: 3089ms}}
  - {at: 60001ms, calm: all}
