# yaml-language-server: $schema=schema.json
#
# Five nodes keep a key-value store. Clients set keys, read them, and race with compare-and-set: "set x to 2, but only if
# it is 1". The leader dies in the middle, and later one node is cut off for ten seconds.
# Each node has a store of its own, and nobody copies values from one to another: all apply the same operations in the same
# order. A read goes through that order as well. So a client at n1 reads what a client at n4 has written, once the write
# was acknowledged, whoever leads.
# With the bully algorithm alone, both sides of a partition would go on to answer, each from its own store.
# Look at: the `application` records with `--trace`: the results are equal at all nodes. The two operations named `lock-a`
# and `lock-b` both want to be the one who sets `lock`: exactly one succeeds.
version: 1
name: key-value
description: A replicated key-value store with compare-and-set stays linearizable through a fail-over and a partition.
duration: 60s

nodes: 5

group:
  snapshot_every: 200

workload:
  - {submit: 40/s, from: all, start: 2s, stop: 45s, kv_keys: 5}
  - {event: lock-a, from: n1, at: 12s, kv: cas lock none a}
  - {event: lock-b, from: n4, at: 12s, kv: cas lock none b}

faults:
  - {when: {kind: order, nth: 400}, plus: 2ms, crash: leader, for: 8s}
  - {at: 25s, isolate: n2, for: 10s}

expect:
  delivered: all
  at_least: {application: 4000, crash: 1}
