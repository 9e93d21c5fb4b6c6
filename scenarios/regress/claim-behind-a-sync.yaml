# yaml-language-server: $schema=../schema.json
#
# Two syncs of n1 and a round trip take longer than `answer_timeout`.
version: 1
name: claim-behind-a-sync
description: A takeover does not time out while its claim waits for the disk.
seed: 3008004202
duration: 60s
nodes:
  - {name: n1, id: 6}
  - {name: n2, id: 5}
  - {name: n3, id: 1}
  - {name: n4, id: 2}
  - {name: n5, id: 7}
  - {name: n6, id: 4}
  - {name: n7, id: 3}
group: {takeover: eager, snapshot_every: 6}
timing:
  heartbeat_interval: 189ms
  detector: fixed
  phi_threshold: 9.024
  phi_window: 198
  phi_min_stddev: 83ms
  phi_acceptable_pause: 1122ms
  fixed_timeout: 1241ms
  answer_timeout: 506ms
  election_timeout: 2095ms
  retransmit: 151ms
network:
  default: {latency: 39ms..48ms, loss: 0%, duplicate: 11585ppm}
workload:
  - {submit: 1/616ms, start: 1559ms, stop: 60s, size: 22}
faults:
  - {at: 9343ms, disk: {node: n5, fault: slow, latency: 1230ms}}
  - {at: 5905ms, disk: {node: n1, fault: slow, latency: 220ms}}
expect: {settle: 6285ms}
