# yaml-language-server: $schema=../schema.json
#
# A promise is on disk before it leaves. n1's disk takes its time, and n1 dies meanwhile: had its promise of epoch 1 been
# on its way to n5 already, n5 would lead that epoch, and n4, to whom n1 promises it as well when it is back, too.
version: 1
name: unwritten-promise
duration: 40s
nodes: 5
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: [n1, n2], start: 8s, stop: 20s, clients: 0}
faults:
  - {at: 10ms, cut: {from: [n3, n4], to: [n2, n5], both: true}, for: 5s}
  - {at: 20ms, crash: n3, for: 800ms}
  - {at: 900ms, disk: {node: n1, fault: slow, latency: 200ms}, for: 200ms}
  - {at: 1006ms, cut: {from: [n2, n5], to: n1}, for: 4s}
  - {at: 1015ms, disk: {node: n1, fault: lose_unsynced}, for: 10ms}
  - {at: 1020ms, crash: n1, for: 10ms}
expect: {final_leader: n5, delivered: all}
