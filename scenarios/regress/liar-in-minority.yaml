# yaml-language-server: $schema=../schema.json
#
# The leader is cut off with a liar, which acknowledges entries in the name of the others. They must not commit.
version: 1
name: liar-in-minority
duration: 40s
nodes: 5

workload:
  - {submit: 50/s, start: 4s, stop: 12s, clients: 0}

faults:
  - {at: 4s, liar: n4, for: 10s}
  - {at: 5s, partition: [[n4, n5], [n1, n2, n3]], for: 10s}

expect:
  invariants: all
  delivered: all
