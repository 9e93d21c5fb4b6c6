# yaml-language-server: $schema=../schema.json
#
# A learner's promise counts for nothing. n3 and n1 commit events while n2 is away; n3 dies, n2 is back and claims. Two
# of the three voters could let it lead, but what n1 answers is late, and n4, which promises too, has no vote: with it
# alone n2 would lead without what is committed.
version: 1
name: learner-promises
duration: 45s
nodes: 4
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: n3, start: 5500ms, stop: 6s, clients: 0}
  - {join: n4, at: 7s}
  - {submit: 5/s, from: [n1, n2], start: 15s, stop: 25s, clients: 0}
messages:
  - {from: n1, to: n2, type: PROMISE, nth: all, at: 12s}
faults:
  - {at: 5s, isolate: n2, for: 2600ms}
  - {at: 6500ms, crash: n3, for: 8s}
  - {at: 6900ms, cut: {from: n1, to: n4, both: true}, for: 5s}
expect: {final_leader: n4, delivered: all}
