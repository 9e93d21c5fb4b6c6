# yaml-language-server: $schema=../schema.json
#
# A log is as new as its last entry, whoever its owner follows. n1 has a long tail of epoch 1 that was never committed.
# It follows n4 in epoch 2, but gets no entry before n4 dies. If n1 labelled its log with epoch 2 all the same
# (ZooKeeper once did: ZOOKEEPER-4643), n3 would take it for the best one, and fetch that tail in place of committed
# entries.
version: 1
name: epoch-without-entries
duration: 45s
nodes: 5
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 20/s, from: n5, start: 5100ms, stop: 5500ms, clients: 0}
  - {event: a, from: n2, at: 10s}
messages:
  - {from: n2, to: n1, type: ORDER, nth: all, at: 14s}
  - {from: n3, to: n1, type: ORDER, nth: all, at: 14s}
  - {from: n4, to: n1, type: ORDER, nth: all, at: 14s}
faults:
  - {at: 5s, partition: n1 n5 | n2 n3 n4, until: 11s}
  - {at: 6s, crash: n5, until: 25s}
  - {at: 13s, crash: n4, until: 25s}
expect: {final_leader: n5, delivered: all}
