# yaml-language-server: $schema=../schema.json
#
# A change of voters counts from the moment it is ordered. n3 leaves; its vote is being taken away when n1 is cut off, and
# of the two voters that would stay n2 is no quorum. So n2 and n3 wait for n1: the group of three is no more, that of two
# is not whole. The judge must not ask them for a leader by the voters of before.
version: 1
name: leave-strands
duration: 17s

nodes: 3

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {leave: n3, at: 0s}

faults:
  - {when: {kind: order, nth: 2}, isolate: n1}

expect:
  invariants: all
