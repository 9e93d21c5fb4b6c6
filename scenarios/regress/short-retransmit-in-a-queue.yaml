# yaml-language-server: $schema=../schema.json
#
# One event takes ten times `retransmit` on the way to n4.
version: 1
name: short-retransmit-in-a-queue
description: The wait for a repeat stays long while events come back slowly.
duration: 61s
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}, {name: n4, id: 4}]
group: {storage: volatile}
timing:
  heartbeat_interval: 305ms
  detector: fixed
  phi_threshold: 11.936
  phi_window: 248
  phi_min_stddev: 87ms
  phi_acceptable_pause: 1825ms
  fixed_timeout: 1993ms
  answer_timeout: 480ms
  election_timeout: 3090ms
  retransmit: 33ms
  hold_timeout: 2466ms
network:
  default: {latency: {exponential: 2250us}, loss: 0%, duplicate: 68861ppm, reorder: 236494ppm, bandwidth: 4Mbit}
workload:
  - {submit: 1/s, from: n3, start: 2886ms, stop: 60s, size: 1002, clients: 0}
faults:
  - {at: 6262ms, link: {from: all, to: n4, bandwidth: 25kbit}}
expect: {settle: 9270ms, leader_changes: 0}
