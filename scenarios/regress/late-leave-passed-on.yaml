# yaml-language-server: $schema=../schema.json
#
# n1 leaves by way of n2, and joins again when it reaches only the leader. n2 hears nothing newer from it, and so passes
# on a late copy of its LEAVE. Only the heartbeats of n1 tell the leader that it stays.
version: 1
name: late-leave-passed-on
description: An old request to leave reaches the leader by a node that cannot know its age.
duration: 25s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {leave: n1, at: 10s}
  - {join: n1, at: 15s}
messages:
  - {from: n1, to: n2, type: LEAVE, nth: 1, copy: 22s}
faults:
  - {at: 3s, cut: {from: n1, to: n3, both: true}, until: 14s}
  - {at: 14s, link: {from: n1, to: n2, loss: 100%}}
expect:
  invariants: [membership]
  at_most: {leave: 1}
