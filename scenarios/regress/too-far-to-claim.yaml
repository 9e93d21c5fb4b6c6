# yaml-language-server: $schema=../schema.json
#
# n3 ranks highest, but its round trip is longer than a claim waits. The leader n5 has a lag that is due to loss.
version: 1
name: too-far-to-claim
description: A node that is too distant to win a claim leaves a lossy leader alone.
duration: 74597ms
nodes:
  - {name: n1, id: 5}
  - {name: n2, id: 1}
  - {name: n3, id: 9}
  - {name: n4, id: 6}
  - {name: n5, id: 7}
  - {name: n6, id: 4}
  - {name: n7, id: 3}
  - {name: n8, id: 8}
  - {name: n9, id: 2}
group: {storage: volatile}
timing:
  heartbeat_interval: 112ms
  phi_threshold: 10.994
  phi_window: 37
  phi_min_stddev: 36ms
  phi_acceptable_pause: 698ms
  fixed_timeout: 1108ms
  answer_timeout: 47ms
  election_timeout: 2227ms
  retransmit: 61ms
  hold_timeout: 3703ms
network:
  default: {loss: 0%, reorder: 185467ppm}
workload:
  - {submit: 1/955ms, from: [n1, n6, n7, n9, n2], start: 7360ms, stop: 60s, size: 121, clients: 0}
faults:
  - {at: 1ms, link: {from: n3, to: all, latency: 146ms}}
  - {at: 2119ms, link: {from: n8, to: all, both: true, latency: 218ms, loss: 16%}}
  - {at: 9286ms, link: {from: n5, to: all, both: true, loss: 14%, bandwidth: 368kbit}}
  - {at: 6750ms, link: {from: n4, to: all, latency: 5268ms, bandwidth: 81kbit}}
  - {at: 60001ms, calm: all}
expect:
  settle: 6681ms
  invariants: all
