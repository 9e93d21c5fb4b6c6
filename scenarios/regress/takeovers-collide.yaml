# yaml-language-server: $schema=../schema.json
#
# n7 and n8 take over at the same moment, and both claims fail. That is no reason to leave the next election to a lower node.
version: 1
name: takeovers-collide
seed: 9300007569
duration: 46277177us

nodes:
  - {name: n1, id: 1}
  - {name: n2, id: 2}
  - {name: n3, id: 3}
  - {name: n4, id: 4}
  - {name: n5, id: 5}
  - {name: n6, id: 6}
  - {name: n7, id: 7}
  - {name: n8, id: 8}
  - {name: n9, id: 9}
group: {snapshot_every: 10}
timing:
  heartbeat_interval: 203ms
  detector: fixed
  phi_threshold: 9.004
  phi_window: 218
  phi_min_stddev: 83ms
  phi_acceptable_pause: 1170ms
  fixed_timeout: 1634ms
  answer_timeout: 410ms
  election_timeout: 3516ms
  retransmit: 150ms
  hold_timeout: 4866ms

network:
  default: {loss: 5062ppm, duplicate: 54717ppm}
disk: {latency: 0s..7ms}

workload:
  - {submit: 1/9ms, from: [n3, n7, n9], start: 5237ms, stop: 6145ms, size: 54, clients: 0}
  - {submit: 1/275ms, from: [n2, n3, n4, n6, n7, n8, n9], start: 372ms, stop: 34803ms, size: 195, chain: 9, clients: 0}

faults:
  - {every: 2161ms, from: 23818ms, until: 24255ms, heal: all}
  - {every: 1542ms, from: 13777ms, until: 24255ms, heal: all}
  - {every: 1425ms, from: 624ms, until: 24255ms, crash: leader, for: 675ms}
  - {every: 3042ms, from: 10299ms, until: 24255ms, crash: highest, for: 3296ms}
  - {when: {kind: role, nth: 4}, plus: 14ms, cut: {from: it, to: [n8, n5]}, for: 1018ms}
  - {at: 24256ms, crash: [n1, n4, n6, n9]}
  - {at: 24256ms, calm: [n2, n3, n5, n7, n8]}

expect:
  invariants: all
  settle: 10548177us
