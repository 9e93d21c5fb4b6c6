# yaml-language-server: $schema=../schema.json
#
# A node that has promised an epoch obeys no older leader. n5 claims, and the promises of n1 and n2 are slow to reach
# it. The old leader n4 has not heard of the claim and goes on ordering events. If n1 and n2 accepted these, they would
# be committed, and unknown to n5, which leads a moment later.
version: 1
name: old-leader-goes-on
duration: 40s
nodes: 5
group: {takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 50/s, from: n4, start: 3s, stop: 20s, clients: 0}
faults:
  - {at: 0s, isolate: n5, until: 8s}
  - {when: &claim {kind: send, type: CLAIM, node: n5}, cut: {from: n5, to: [n3, n4]}, for: 1s}
  - {when: *claim, cut: {from: n4, to: [n1, n2]}, for: 10ms}   # so n5 has nothing to fetch
  - {when: *claim, link: {from: [n1, n2], to: n5, latency: 150ms}, for: 100ms}
expect: {final_leader: n5, delivered: all}
