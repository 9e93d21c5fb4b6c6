# yaml-language-server: $schema=../schema.json
#
# A node does not recover from a leader by the answer of a voter that has promised a later epoch. n5 takes over with the
# promises of n1 and n2; n3 and the old leader n4 hear nothing of it. n2 loses its memory and asks. n3 and n4 answer,
# and so does n1, which knows better. With n2 on its side, n4 would commit what n5's log does not have.
version: 1
name: old-leader-answers
duration: 45s
nodes: 5
group: {storage: volatile, takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 50/s, from: [n1, n4], start: 3s, stop: 20s, clients: 0}
faults:
  - {at: 0s, isolate: n5, until: 8s}
  - {when: &claim {kind: send, type: CLAIM, node: n5}, cut: {from: [n1, n5], to: [n3, n4], both: true}, for: 1s}
  - {when: *claim, cut: {from: n2, to: [n3, n4]}, for: 110ms}
  - {when: *claim, plus: 100ms, crash: n2, for: 20ms}
  - {when: *claim, plus: 100ms, cut: {from: n5, to: n2}, for: 900ms}
  - {when: {kind: recv, type: RECOVERY, node: n2, after: 8s}, plus: 1ms, cut: {from: n1, to: n2}, for: 900ms}
expect: {final_leader: n5, delivered: all}
