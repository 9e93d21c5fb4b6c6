# yaml-language-server: $schema=../schema.json
#
# n2 restarts while it receives a large entry, and the leader sends it again from its beginning. Then a FRAGMENT_ACK from before
# the restart arrives. The leader went on behind what that one named, ignored all answers that named less, and n2 never caught up.
version: 1
name: late-fragment-ack
description: A large message arrives although an answer from before a restart of its receiver comes late.
seed: 39000091171
duration: 44148818us

nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}]
timing:
  heartbeat_interval: 191ms
  phi_threshold: 9.655
  phi_window: 289
  phi_min_stddev: 76ms
  phi_acceptable_pause: 1047ms
  fixed_timeout: 1491ms
  answer_timeout: 383ms
  election_timeout: 3630ms
  retransmit: 170ms
  hold_timeout: 3375ms

network:
  default: {latency: 2ms..3ms, loss: 84685ppm, duplicate: 23786ppm, reorder: 13527ppm, bandwidth: 4Mbit}

workload:
  - {submit: 100/s, start: 15294ms, stop: 15764ms, size: 147}
  - {event: e1, from: n3, at: 639ms, size: 205}
  - {event: e2, from: n2, at: 14004ms, size: 96}
  - {event: e3, from: n3, at: 19964ms, size: 266, after: [e1]}
  - {event: e4, from: n2, at: 23850ms, size: 298, after: [e2, e3]}
  - {event: big5, from: n1, at: 6180ms, size: 686262}
  - {event: big6, from: n1, at: 18820ms, size: 918215}

faults:
  - {at: 22614ms, link: {from: lowest, to: n2, latency: 3684ms, reorder: 100%}, for: 229ms}
  - {at: 23190ms, link: {from: all, to: leader, both: true, latency: 2368ms, reorder: 100%}, for: 714ms}
  - {at: 23533ms, isolate: n2, for: 833ms}
  - {at: 24300ms, crash: n2, for: 66ms}
  - {at: 7773ms, crash: n2, for: 3144ms}
  - {at: 7773ms, disk: {node: n2, fault: rollback}}
  - {at: 24367ms, calm: all}

expect:
  invariants: all
  settle: 10903818us
