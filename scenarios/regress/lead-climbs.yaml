# yaml-language-server: $schema=../schema.json
#
# A low node is the first to relieve the slow n6. n5 fails its first rehearsals, and n4 waits for it all the same.
version: 1
name: lead-climbs
description: After a relief, the lead goes to the highest fit node in one step.
seed: 820047793
duration: 74620ms

nodes:
  - {name: n1, id: 1}
  - {name: n2, id: 2}
  - {name: n3, id: 3}
  - {name: n4, id: 4}
  - {name: n5, id: 5}
  - {name: n6, id: 6}
  - {name: n7, id: 7}
group: {snapshot_every: 38}
timing:
  heartbeat_interval: 155ms
  detector: fixed
  phi_threshold: 11.214
  phi_window: 54
  phi_min_stddev: 39ms
  phi_acceptable_pause: 965ms
  fixed_timeout: 1335ms
  answer_timeout: 407ms
  election_timeout: 2012ms
  retransmit: 118ms
  hold_timeout: 2397ms

network:
  default: {latency: 12ms..18ms, loss: 0%, duplicate: 30076ppm, reorder: 42910ppm}
  links:
    - {from: all, to: n7, both: true, latency: 1ms..485ms}
    - {from: n5, to: all, both: true, bandwidth: 104kbit}
disk: {latency: 0s..3ms}

workload:
  - {submit: 1/352ms, from: [n4, n3, n2, n1], start: 5215ms, stop: 60s, size: 211, clients: 0}

faults:
  - {at: 6486ms, link: {from: n6, to: all, latency: 1ms..156ms, bandwidth: 29kbit}}
  - {at: 60001ms, calm: all}

expect:
  settle: 6036ms
  invariants: all
