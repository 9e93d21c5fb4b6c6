# yaml-language-server: $schema=../schema.json
#
# One change of the voters at a time. n3 and n4 are to be removed while nobody hears the leader, n5, so that neither change
# can commit; then n5 and n1 are cut off from the others. Had n5 ordered both changes, these two were a quorum of the
# three voters that stay, and could go on - while n2, n3 and n4 are one of the five that they know of.
version: 1
name: two-leave-at-once
duration: 50s
nodes: 5
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: [n1, n2, n5], start: 9s, stop: 20s, clients: 0}
faults:
  - {at: 7900ms, cut: {from: n5, to: all}, for: 1300ms}
  - {at: 7950ms, remove: [n3, n4]}
  - {at: 9150ms, partition: [[n1, n5], [n2, n3, n4]], for: 10s}
expect: {final_leader: n5, delivered: all}
