# yaml-language-server: $schema=../schema.json
#
# A leader that hears of a higher promise claims above it. n5 claims, reaches n1 alone, and dies: n1 obeys no older epoch
# any more, and would be stranded while n4 leads one.
version: 1
name: stranded
duration: 45s
nodes: 5
group: {takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: [n2, n3], start: 3s, stop: 30s, clients: 0}
faults:
  - {at: 500ms, isolate: n5, for: 7500ms}
  - {at: 8900ms, cut: {from: n5, to: [n2, n3, n4]}, for: 5s}
  - {at: 8903ms, crash: n5}
expect: {final_leader: n4, delivered: all}
