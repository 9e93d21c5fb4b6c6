# yaml-language-server: $schema=../schema.json
#
# Who leaves stays until that is committed. n1 is the only one to get the entry that takes its vote away; n6, who made it,
# is cut off, and n5 leads without it. n1 still follows and asks once more. Had it gone, it would be one of six voters for
# ever, and the three who are left when n5 and n6 die would be no quorum of them.
version: 1
name: leaves-for-good
duration: 50s
nodes: 6
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {leave: n1, at: 8s}
  - {submit: 5/s, from: [n2, n3], start: 9s, stop: 30s, clients: 0}
faults:
  - {at: 7900ms, cut: {from: n6, to: [n2, n3, n4, n5]}, for: 800ms}
  - {at: 8650ms, isolate: n6, for: 5s}
  - {at: 20s, crash: [n5, n6]}
expect: {final_leader: n4, delivered: all}
