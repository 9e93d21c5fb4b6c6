# yaml-language-server: $schema=../schema.json
#
# A window of own events went into the void while n1 was cut off; afterwards only its oldest piece was repeated, with a
# back-off that progress did not reset.
version: 1
name: outbox-backoff
duration: 36s
nodes: 5
workload:
  - {submit: 20/s, from: n1, start: 2s, stop: 12s, size: 60000, clients: 0}
faults:
  - {at: 5s, isolate: n1, for: 15s}
expect:
  settle: 15s
  final_leader: n5
  delivered: all
