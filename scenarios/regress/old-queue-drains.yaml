# yaml-language-server: $schema=../schema.json
#
# When n2 takes over, the link from the old leader still holds seconds of entries.
version: 1
name: old-queue-drains
description: One event behind an old queue is no reason to complain.
seed: 9101809
duration: 60s
nodes:
  - {name: n1, id: 2}
  - {name: n2, id: 8}
  - {name: n3, id: 1}
  - {name: n4, id: 6}
  - {name: n5, id: 5}
  - {name: n6, id: 7}
  - {name: n7, id: 4}
  - {name: n8, id: 3}
  - {name: n9, id: 9}
group: {storage: volatile}
timing:
  heartbeat_interval: 292ms
  detector: fixed
  phi_threshold: 8.827
  phi_window: 84
  phi_min_stddev: 130ms
  phi_acceptable_pause: 1632ms
  fixed_timeout: 2136ms
  answer_timeout: 352ms
  election_timeout: 4118ms
  retransmit: 137ms
network:
  default: {latency: {lognormal: [1ms, 3ms]}, loss: 0%, duplicate: 71703ppm, bandwidth: 100Mbit}
  links:
    - {from: all, to: n2, bandwidth: 57kbit}
    - {from: n6, to: all, both: true, loss: 94%, bandwidth: 8kbit}
workload:
  - {submit: 1/483ms, from: [n4, n5, n7, n8, n1, n3], start: 7070ms, stop: 60s, size: 1224, clients: 0}
faults:
  - {at: 9529ms, link: {from: all, to: n9, latency: 223ms, bandwidth: 17kbit}}
expect: {settle: 12354ms}
