# yaml-language-server: $schema=../schema.json
#
# A claim names an epoch above all that are known. While n3 is away n2 dies again and again, and leads a new epoch each
# time; then it stays away, and n3 is back. Told of n1's promise n3 claims above it at once, and does not count up to it.
version: 1
name: behind-by-epochs
duration: 80s
nodes: 3
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: [n1, n3], start: 3s, stop: 60s, clients: 0}
faults:
  - {at: 5s, isolate: n3, for: 40s}
  - {every: 1500ms, from: 10s, until: 40s, crash: n2, for: 300ms}
  - {at: 45s, crash: n2}
expect: {final_leader: n3, leader_within: 4s, delivered: all}
