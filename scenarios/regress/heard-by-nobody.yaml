# yaml-language-server: $schema=../schema.json
#
# A leader must be heard by those it hears. n5 hears everybody, but only n1 hears n5, and passes its beat on to the
# others. They would trust n5 as long as it beats; it steps down, and n4 leads.
version: 1
name: heard-by-nobody
duration: 40s
nodes: 5
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: [n2, n3], start: 21s, stop: 30s, clients: 0}
faults:
  - {at: 5s, cut: {from: n5, to: [n2, n3, n4]}, for: 15s}
expect: {leader_within: 4s, delivered: all}
