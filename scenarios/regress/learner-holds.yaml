# yaml-language-server: $schema=../schema.json
#
# A learner's ACK commits nothing. n4 has just started and follows n3, which n1 and n2 do not hear at that moment; n3
# orders an event, n4 has it at once, and both die. Those who vote know nothing of it.
version: 1
name: learner-holds
duration: 45s
nodes: 4
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {join: n4, at: 5s}
  - {submit: 1/s, from: n3, start: 5100ms, stop: 5101ms, clients: 0}
  - {submit: 5/s, from: [n1, n2], start: 9s, stop: 20s, clients: 0}
faults:
  - {at: 4990ms, cut: {from: n3, to: [n1, n2]}, for: 170ms}
  - {at: 5150ms, crash: [n3, n4], for: 10s}
expect: {final_leader: n4, delivered: all}
