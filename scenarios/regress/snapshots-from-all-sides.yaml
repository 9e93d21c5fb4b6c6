# yaml-language-server: $schema=../schema.json
#
# The snapshot takes seconds, and there is a new one every second. With so short a `retransmit`, n4 asks other members between
# two pieces, and each offers its newest.
version: 1
name: snapshots-from-all-sides
description: A node finishes the snapshot that it is receiving, although others offer newer ones.
seed: 840014306
duration: 45752ms

nodes: [{name: n1, id: 4}, {name: n2, id: 3}, {name: n3, id: 5}, {name: n4, id: 1}, {name: n5, id: 2}]
group: {snapshot_every: 6}
timing:
  heartbeat_interval: 128ms
  phi_threshold: 8.34
  phi_window: 149
  phi_min_stddev: 43ms
  phi_acceptable_pause: 857ms
  fixed_timeout: 1142428us
  answer_timeout: 399856us
  election_timeout: 2788ms
  retransmit: 17ms
  hold_timeout: 3915ms

network:
  default: {loss: 0%, reorder: 194671ppm, bandwidth: 1300kbit}

workload:
  - {submit: 5/s, start: 5s, stop: 14600ms, size: 6467, kv_keys: 48, kv_fill: true, clients: 0}
  - {submit: 1/180ms, start: 14600ms, stop: 45752ms, size: 20, clients: 0}

faults:
  - {at: 5s, crash: n4, for: 9600ms}
  - {at: 14601ms, calm: all}

expect:
  settle: 8364ms
  invariants: all
