# yaml-language-server: $schema=../schema.json
#
# A voter has not heard from the leader that its links are slow.
version: 1
name: news-from-the-claimant
description: A voter believes the claimant that the leader is slow.
seed: 8023767
duration: 60s
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}]
group: {takeover: eager}
timing:
  heartbeat_interval: 370ms
  phi_threshold: 7.682
  phi_window: 186
  phi_min_stddev: 128ms
  phi_acceptable_pause: 1997ms
  fixed_timeout: 3448ms
  answer_timeout: 887ms
  election_timeout: 4610ms
  retransmit: 88ms
network:
  default: {latency: 1ms, loss: 0%, duplicate: 37374ppm, bandwidth: 4Mbit}
  links:
    - {from: n3, to: all, loss: 39%}
workload:
  - {submit: 1/306ms, from: [n2, n1], start: 3858ms, stop: 60s, size: 28, clients: 0}
faults:
expect: {settle: 13830ms}
