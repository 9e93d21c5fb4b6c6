# yaml-language-server: $schema=../schema.json
#
# A heartbeat in which the new leader was still reserved arrives after its claim.
version: 1
name: heartbeat-from-before-the-term
description: What a leader said before its term does not count.
duration: 80s
nodes: [{name: n1, id: 2}, {name: n2, id: 3}, {name: n3, id: 1}]
group: {snapshot_every: 18}
timing:
  heartbeat_interval: 150ms
  phi_threshold: 9.714
  phi_window: 53
  phi_min_stddev: 52ms
  phi_acceptable_pause: 939ms
  fixed_timeout: 1361ms
  answer_timeout: 180ms
  election_timeout: 2123ms
  retransmit: 99ms
network:
  default: {latency: 1ms..3ms, loss: 0%, duplicate: 25713ppm}
disk: {latency: 0s..8ms}
workload:
  - {submit: 1/560ms, start: 1504ms, stop: 60s, size: 99, clients: 0}
faults:
  - {at: 7733ms, link: {from: n2, to: all, bandwidth: 8kbit}}
  - {at: 60001ms, calm: all}
expect: {settle: 6369ms}
