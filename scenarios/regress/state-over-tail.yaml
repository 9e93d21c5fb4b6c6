# yaml-language-server: $schema=../schema.json
#
# A state takes the place of a log that does not have its last entry. n3 comes back with forty entries of its own epoch
# and is given the state up to number 20; n2, the leader, dies before it can send what follows. Had n3 kept its entries
# from 21 on, its log would end in an older epoch than it begins, and no other log could meet it: n3 could neither lead
# nor let n1 lead.
version: 1
name: state-over-tail
duration: 45s
nodes: 3
group: {snapshot_every: 5}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 60/s, from: n3, start: 5050ms, stop: 5750ms, clients: 0}
  - {submit: 5/s, from: n1, start: 8s, stop: 12s, clients: 0}
faults:
  - {at: 5s, isolate: n3, for: 7500ms}
  - {at: 12714ms, crash: n2, for: 12s}
  - {at: 12713ms, cut: {from: n1, to: n3}, for: 40ms}
expect: {final_leader: n3, delivered: all}
