# yaml-language-server: $schema=../schema.json
#
# n1 hears its leader and delivers the events of the others, but none of its own messages arrives. If it told its client
# that it serves, that would wait there for its whole timeout.
version: 1
name: member-is-not-heard
description: A client leaves a member that delivers the events of others, and cannot get its own ordered.
duration: 60s
nodes: 3
workload:
  - {submit: 6/s, start: 2s}
faults:
  - {at: 10s, cut: {from: n1, to: [n2, n3]}, for: 40s}
expect:
  acked_within: 8s
