# yaml-language-server: $schema=../schema.json
#
# RECOVERY answers the question whose nonce it carries. n2 loses its memory twice. In between n5 leads epoch 2 by n1
# and n2; n3 and n4, which leads epoch 1, have heard of nothing. These two answer the second time, and a copy comes of
# what n1 said the first time, when it had promised no more than they. If it counted, n2 would help n4 to commit what
# n5's log does not have.
version: 1
name: second-amnesia
duration: 45s
nodes: 5
group: {storage: volatile, takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 50/s, from: [n3, n4], start: 3s, stop: 20s, clients: 0}
faults:
  - {at: 1ms, isolate: n5, for: 7999ms}
  - {at: 7s, crash: n2, for: 20ms}
  - {when: {kind: role, nth: 19}, plus: 0ms, cut: {from: n5, to: [n3, n4]}, for: 1500ms}
  - {when: {kind: role, nth: 19}, plus: 0ms, cut: {from: n1, to: [n3, n4]}, for: 1500ms}
  - {when: {kind: role, nth: 19}, plus: 24ms, crash: n2, for: 20ms}
  - {when: {kind: role, nth: 19}, plus: 24ms, cut: {from: n5, to: n2}, for: 1s}
  - {at: 10450ms, cut: {from: n1, to: n2}, for: 940ms}
  - {at: 11410ms, cut: {from: n1, to: n2}, for: 600ms}
messages:
  - {from: n1, to: n2, type: RECOVERY, nth: 1, copy: 11400ms}
expect: {final_leader: n5, delivered: all}
