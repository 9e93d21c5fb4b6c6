# yaml-language-server: $schema=../schema.json
#
# No quorum exists for 15 s, which is longer than a client looks for a member that does not lag. Then n3, n4 and n5 have
# a leader again. Cuts of single nodes leave the clients' ways open, so those of n1 and n2 must find these three.
version: 1
name: clients-leave-the-minority
description: After a time without any quorum, the clients of a minority find the majority.
duration: 60s
nodes: 5
workload:
  - {submit: 5/s, start: 2s, stop: 40s}
faults:
  - {at: 10s, cut: {from: [n1, n2], to: [n3, n4, n5], both: true}}
  - {at: 10s, isolate: n5, for: 15s}
expect:
  acked_within: 17s
