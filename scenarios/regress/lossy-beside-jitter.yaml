# yaml-language-server: $schema=../schema.json
#
# The lag of n6 is due to jitter, not to loss.
version: 1
name: lossy-beside-jitter
description: A node that loses a third of its round trips does not take over from one with jitter.
seed: 6040755
duration: 60s
nodes:
  - {name: n1, id: 1, rank: -1}
  - {name: n2, id: 2}
  - {name: n3, id: 3}
  - {name: n4, id: 4}
  - {name: n5, id: 5, rank: 1}
  - {name: n6, id: 6}
  - {name: n7, id: 7, rank: 1}
group: {takeover: eager, snapshot_every: 5}
timing:
  heartbeat_interval: 252ms
  phi_threshold: 7.472
  phi_window: 50
  phi_min_stddev: 82ms
  phi_acceptable_pause: 1542ms
  fixed_timeout: 2363333us
  answer_timeout: 813666us
  election_timeout: 5617ms
  retransmit: 16ms
network:
  default: {latency: 4ms, loss: 0%, duplicate: 50999ppm, bandwidth: 3Mbit}
disk: {latency: 0s..5ms}
workload:
  - {submit: 1/551ms, from: [n4, n3, n2, n1], start: 2416ms, stop: 60s, size: 105, clients: 0}
faults:
  - {at: 1ms, link: {from: n7, to: all, loss: 36%}}
  - {at: 961ms, link: {from: all, to: n6, latency: 1ms..147ms}}
  - {at: 6494ms, link: {from: n5, to: all, both: true, loss: 18%}}
