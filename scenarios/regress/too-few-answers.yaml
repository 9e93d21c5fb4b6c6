# yaml-language-server: $schema=../schema.json
#
# Who recovers needs the answers of a quorum. n5 leads epoch 2 by n1 and n2; n2 dies, is back with no memory, and hears
# from n3 and n4 alone, which have heard of nothing; n4 still leads epoch 1. Two answers are too few to know that n4 is
# the leader: with n2 on its side it would commit what n5's log does not have.
version: 1
name: too-few-answers
duration: 45s
nodes: 5
group: {storage: volatile, takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 50/s, from: [n3, n4], start: 3s, stop: 20s, clients: 0}
faults:
  - {at: 500ms, isolate: n5, for: 7500ms}
  - {at: 8900ms, cut: {from: [n1, n5], to: [n3, n4]}, for: 1s}
  - {at: 8925ms, crash: n2, for: 20ms}
  - {at: 8925ms, cut: {from: [n1, n5], to: n2}, for: 1s}
expect: {final_leader: n5, delivered: all}
