# yaml-language-server: $schema=../schema.json
#
# A change of the voters counts as soon as it is in the log, and no more when it is cut from it. n3 makes n4 a voter
# while nobody else hears it; n4 dies, and n2 leads without that change. When n3 is back, two of three voters are a
# quorum again, also for n3: with n1 dead it still leads.
version: 1
name: change-undone
duration: 45s
nodes: 4
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {join: n4, at: 5s}
  - {submit: 5/s, from: [n2, n3], start: 9s, stop: 25s, clients: 0}
faults:
  - {at: 4900ms, cut: {from: n3, to: [n1, n2]}, for: 1s}
  - {at: 5700ms, isolate: n3, for: 5s}
  - {at: 5750ms, crash: n4}
  - {at: 15s, crash: n1}
expect: {final_leader: n3, delivered: all}
