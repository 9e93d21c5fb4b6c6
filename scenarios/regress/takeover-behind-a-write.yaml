# yaml-language-server: $schema=../schema.json
#
# Probes do not wait for the disk, so n3 passed its rehearsal while a write was under way. Its claim came ten seconds late.
version: 1
name: takeover-behind-a-write
description: A node does not take over while it waits for its disk.
seed: 730207864
duration: 79283ms
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}]
timing:
  heartbeat_interval: 146ms
  phi_threshold: 7.802
  phi_window: 110
  phi_min_stddev: 70ms
  phi_acceptable_pause: 797ms
  fixed_timeout: 1406ms
  answer_timeout: 42ms
  election_timeout: 2831ms
  retransmit: 31ms
  hold_timeout: 5946ms
network:
  default: {latency: {exponential: 1250us}, loss: 0%, duplicate: 97078ppm, reorder: 196380ppm}
disk: {latency: 0s..3ms}
workload:
  - {submit: 1/1332ms, from: [n2, n1], start: 6380ms, stop: 60s, size: 401, clients: 0}
faults:
  - {at: 1ms, disk: {node: n3, fault: slow, latency: 5049ms}}
  - {at: 60001ms, calm: all}
expect:
  settle: 8493ms
  invariants: all
