# yaml-language-server: $schema=../schema.json
#
# n4 takes over, which doubles its back-off: so it is reserved while it claims. Its voters still give it time to win.
version: 1
name: takeover-interrupted
seed: 9300107963
duration: 38621842us

nodes: [{name: n1, id: 4}, {name: n2, id: 1}, {name: n3, id: 3}, {name: n4, id: 5}, {name: n5, id: 2}]
timing:
  heartbeat_interval: 168ms
  phi_threshold: 7.81
  phi_window: 254
  phi_min_stddev: 47ms
  phi_acceptable_pause: 1049ms
  fixed_timeout: 1258ms
  answer_timeout: 545ms
  election_timeout: 3649ms
  retransmit: 124ms
  hold_timeout: 5281ms

network:
  default: {latency: 58ms, loss: 0%, reorder: 70315ppm, bandwidth: 4Mbit}

workload:
  - {submit: 1/285ms, start: 2575ms, stop: 27003ms, size: 723, clients: 0}
  - {submit: 1/193ms, from: [n2, n4], start: 442ms, stop: 27003ms, size: 118, chain: 5, clients: 0}

faults:
  - {when: {kind: ack, nth: 11}, crash: it, for: 970ms}
  - {when: {kind: send, nth: 16}, plus: 48ms, disk: {node: all, fault: slow, latency: 30ms}, for: 976ms}
  - {when: {kind: role, nth: 26}, plus: 29ms, disk: {node: it, fault: slow, latency: 17ms..19ms}, for: 2486ms}
  - {when: {kind: leader}, disk: {node: n4, fault: slow, latency: 391ms}, for: 897ms}
  - {when: {kind: leader}, disk: {node: n4, fault: lose_unsynced}, for: 1141ms}
  - {when: {kind: leader}, plus: 280ms, crash: n4, for: 1916ms}
  - {at: 14595ms, disk: {node: n4, fault: slow, latency: 145ms}, for: 687ms}
  - {at: 14595ms, disk: {node: n4, fault: lose_unsynced}, for: 1460ms}
  - {at: 14736ms, crash: n4, for: 1320ms}
  - {at: 15364ms, disk: {node: n5, fault: slow, latency: 369ms}, for: 692ms}
  - {at: 15267ms, disk: {node: n5, fault: lose_unsynced}, for: 789ms}
  - {at: 15268ms, crash: n5, for: 788ms}
  - {when: {kind: commit, nth: 3}, disk: {node: it, fault: slow, latency: 278ms}, for: 1020ms}
  - {when: {kind: commit, nth: 3}, disk: {node: it, fault: lose_unsynced}, for: 922ms}
  - {when: {kind: commit, nth: 3}, plus: 113ms, crash: it, for: 861ms}
  - {at: 7270ms, disk: {node: n1, fault: slow, latency: 433ms}, for: 8786ms}
  - {at: 16057ms, crash: n5}
  - {at: 16057ms, calm: [n1, n2, n3, n4]}

expect:
  invariants: all
  settle: 11033842us
  at_most: {role: 60}
