# yaml-language-server: $schema=../schema.json
#
# Who has lost its memory promises nothing until it has it back. n2 and n1 commit 14 entries without n3; then n2 is cut
# off. n3 claims, and n1 dies with that claim on its way to it, and is back, having forgotten all, when it is repeated.
# With n1's promise n3 would lead with an empty log, above the epoch of what is committed.
version: 1
name: forgetful-voter
duration: 45s
nodes: 3
group: {storage: volatile}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: n2, start: 3s, stop: 5500ms, clients: 0}
faults:
  - {at: 500ms, isolate: n3, for: 5500ms}
  - {at: 6s, partition: [[n1], [n2], [n3]], for: 3s}
  - {at: 9s, isolate: n2, for: 6s}
  - {at: 9688ms, crash: n1, for: 50ms}
expect: {final_leader: n3, delivered: all}
