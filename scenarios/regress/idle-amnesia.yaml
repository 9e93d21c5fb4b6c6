# yaml-language-server: $schema=../schema.json
#
# What a follower held before it lost its memory is forgotten by the leader too. n2 forgets when all is said and done:
# no new entry will ever show the leader what n2 lacks, and whoever believes that it has everything sends nothing by itself
# (once not even when it was asked).
version: 1
name: idle-amnesia
duration: 40s
nodes: 3
group: {storage: volatile}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: all, start: 3s, stop: 6s, clients: 0}
faults:
  - {at: 10s, crash: n2, for: 100ms}
  - {at: 10111ms, cut: {from: n1, to: n2, both: true}, for: 29s}   # n1 has answered, and cannot help out
expect: {final_leader: n3, delivered: all}
