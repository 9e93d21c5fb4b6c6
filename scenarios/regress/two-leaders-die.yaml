# yaml-language-server: $schema=../schema.json
#
# A log is never shortened by a promise or by COORDINATOR. n5 commits an event with n3 and n4, is the only one to know,
# and dies; n4 leads, has just said so, and dies. The event is on n3 alone of those who are left, and n3 does not know
# that it is committed: if it cut its log back to its own commit, the event would be lost.
version: 1
name: two-leaders-die
duration: 60s
nodes: 5
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 1/s, from: n5, start: 5010ms, stop: 5020ms, clients: 0}
  - {submit: 5/s, from: [n1, n2], start: 10s, stop: 20s, clients: 0}
faults:
  - {at: 5s, cut: {from: n5, to: [n1, n2]}, for: 99ms}
  - {at: 5016ms, cut: {from: n5, to: [n3, n4]}, for: 83ms}
  - {at: 5100ms, crash: n5, for: 25s}
  - {at: 5122ms, crash: n4, for: 25s}
expect: {final_leader: n5, delivered: all}
