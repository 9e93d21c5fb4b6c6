# yaml-language-server: $schema=../schema.json
#
# A partition begins between a rejection and the delivery of the events behind it. The mutant rejection-keeps-number
# still violates `liveness`.
version: 1
name: fault-at-a-rejection
description: An event is not late at the moment when the hold before it ends.
seed: 900045645
duration: 37285536us
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}, {name: n4, id: 4}, {name: n5, id: 5}]
group: {storage: volatile, snapshot_every: 28}
timing:
  heartbeat_interval: 178ms
  detector: fixed
  fixed_timeout: 1419ms
  answer_timeout: 457ms
  election_timeout: 2355ms
  retransmit: 108ms
  hold_timeout: 5943ms
network:
  default: {latency: 10ms, loss: 11776ppm, bandwidth: 4Mbit}
workload:
  - {submit: 1/226ms, start: 1846ms, stop: 24051ms, size: 1195, chain: 4}
  - {submit: 1/236ms, from: n5, start: 2434ms, stop: 16986ms, size: 918}
  - {submit: 1/237ms, start: 233ms, stop: 24051ms, size: 20, chain: 10}
faults:
  - {when: {kind: leader, nth: 11}, partition: {shape: halves}}
  - {at: 16986ms, heal: all}
  - {when: {kind: send}, plus: 45ms, partition: {shape: one}, for: 771ms}
  - {when: {kind: submit, nth: 4}, plus: 42ms, partition: {shape: ring}, for: 5457ms}
  - {when: {kind: reject, nth: 6}, partition: {shape: halves}, for: 1073ms}
  - {when: {kind: snapshot, nth: 2}, partition: {shape: one}, for: 161ms}
  - {when: {kind: leader}, plus: 48ms, isolate: it, for: 1523ms}
  - {at: 15719ms, partition: [[n3, n5], [n1, n2, n4]], for: 480ms}
  - {at: 14986ms, partition: [[n1, n2], [n3, n4, n5]], for: 3177ms}
  - {at: 16218ms, partition: [[n2, n3], [n1, n4, n5]], for: 768ms}
  - {when: {kind: leader, nth: 29}, plus: 6ms, cut: {from: it, to: n3}, for: 13ms}
  - {at: 16987ms, isolate: n2}
  - {at: 16987ms, calm: [n1, n3, n4, n5]}
expect:
  settle: 7337536us
