# yaml-language-server: $schema=../schema.json
#
# Who is recovering answers nobody else who is. n7 leads epoch 2 by n1, n2 and n3, which die and are back with no memory.
# They hear n4, n5 and n6, which have heard of nothing; n6 still leads epoch 1. If they counted each other's answers, they
# would recover from n6 and help it to commit what n7's log does not have.
version: 1
name: blind-answers
duration: 45s
nodes: 7
group: {storage: volatile, takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 50/s, from: [n5, n6], start: 3s, stop: 20s, clients: 0}
faults:
  - {at: 500ms, isolate: n7, for: 7500ms}
  - {at: 8621ms, cut: {from: [n1, n2, n3, n7], to: [n4, n5, n6]}, for: 25ms}
  - {at: 8646ms, cut: {from: n7, to: all}, for: 1s}
  - {at: 8646ms, crash: [n1, n2, n3], for: 20ms}
expect: {final_leader: n7, delivered: all}
