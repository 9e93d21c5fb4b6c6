# yaml-language-server: $schema=../schema.json
#
# A voter promises each epoch once. n3 and n4 do not hear each other, so when n5 dies, both claim the same epoch. n1 and
# n2 refuse the claim that comes second. If they did not, that epoch would have two leaders.
version: 1
name: one-promise
duration: 40s
nodes: 5
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: [n1, n2], start: 8s, stop: 20s, clients: 0}
faults:
  - {at: 3s, cut: {from: n3, to: n4, both: true}, until: 12s}
  - {at: 7s, crash: n5, until: 15s}
  - {when: {kind: send, type: CLAIM, after: 7s}, pause: [n1, n2], for: 700ms}   # until both have claimed
expect: {final_leader: n5, delivered: all}
