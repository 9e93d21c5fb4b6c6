# yaml-language-server: $schema=schema.json
#
# Five nodes agree on one order of events.
# The leader crashes; later the network splits.
# Change something, and run it again.
version: 1
name: first-steps
description: A crash and a partition.
duration: 45s

nodes: 5
group:
  quorum: majority  # what happens with none?

workload:
  - {submit: 30/m, start: 3s, stop: 40s}

faults:
  - {at: 5s, crash: leader, for: 5s}
  - at: 17s
    partition: [[n1, n2, n3], [n4, n5]]
    for: 11s

expect:
  invariants: all
  delivered: all
  leader_within: 5s
