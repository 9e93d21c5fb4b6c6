# yaml-language-server: $schema=../schema.json
#
# The first claim of n3 waits for its disk. A second one behind it came out ten seconds later, and disturbed n2.
version: 1
name: claims-pile-up
description: A node does not claim again while its claim waits for the disk.
seed: 730321492
duration: 76696ms
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}]
group: {takeover: eager}
timing:
  heartbeat_interval: 100ms
  detector: fixed
  phi_threshold: 6.859
  phi_window: 297
  phi_min_stddev: 28ms
  phi_acceptable_pause: 534ms
  fixed_timeout: 692ms
  answer_timeout: 263ms
  election_timeout: 2445ms
  retransmit: 44ms
  hold_timeout: 3838ms
network:
  default: {latency: 8ms..31ms, loss: 0%, duplicate: 60420ppm, bandwidth: 4Mbit}
disk: {latency: 0s..6ms}
workload:
  - {submit: 1/198ms, from: [n2, n1], start: 7558ms, stop: 60s, size: 37, clients: 0}
faults:
  - {at: 1ms, disk: {node: n3, fault: slow, latency: 4637ms}}
  - {at: 60001ms, calm: all}
expect:
  settle: 7335ms
  invariants: all
