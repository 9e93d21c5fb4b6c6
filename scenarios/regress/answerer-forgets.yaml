# yaml-language-server: $schema=../schema.json
#
# An answer of somebody who has lost its memory since is void. n7 claims epoch 2 and has the promise of n1, which
# dies, is back with no memory, and asks. n2 answers, then forgets both that and the question; n4, n5 and n6, which
# leads epoch 1, are asked late and know that n2 has forgotten. If n2's answer counted all the same, n1 would help n6
# to commit, and n7 would lead by the promises of n1, n2 and n3, none of which knows that the first is void.
version: 1
name: answerer-forgets
duration: 45s
nodes: 7
group: {storage: volatile, takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 50/s, from: [n5, n6], start: 3s, stop: 20s, clients: 0}
faults:
  - {at: 1ms, isolate: n7, for: 7999ms}
  - {when: {kind: role, nth: 22}, plus: 0ms, cut: {from: n7, to: [n4, n5, n6]}, for: 1s}   # n7 claims
  - {when: {kind: role, nth: 22}, plus: 0ms, cut: {from: n7, to: [n2, n3]}, for: 180ms}
  - {when: {kind: role, nth: 22}, plus: 12ms, cut: {from: n1, to: [n3, n7]}, for: 500ms}
  - {when: {kind: role, nth: 22}, plus: 17ms, cut: {from: n7, to: n1}, for: 600ms}
  - {when: {kind: role, nth: 22}, plus: 17ms, crash: n1, for: 20ms}
  - {when: {kind: role, nth: 22}, plus: 32ms, link: {from: n1, to: [n4, n5, n6], latency: 105ms}, for: 15ms}
  - {when: {kind: role, nth: 22}, plus: 52ms, crash: n2, for: 10ms}
  - {when: {kind: role, nth: 22}, plus: 207ms, cut: {from: [n2, n3], to: [n1, n4, n5, n6]}, for: 500ms}
expect: {final_leader: n7, delivered: all}
