# yaml-language-server: $schema=../schema.json
#
# n1 leaves by way of n2, and joins again. Then n2 passes on a copy of that LEAVE. Neither n2 nor the leader has heard
# anything newer from n1, so only the request itself tells its age.
version: 1
name: late-leave-unheard
description: A request to leave is for the vote that its member had then.
duration: 30s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {leave: n1, at: 10s}
  - {join: n1, at: 15s}
messages:
  - {from: n1, to: n2, type: LEAVE, nth: 1, copy: 22s}
  - {from: n1, to: n2, type: LEAVE, nth: 2, copy: 22700ms}
faults:
  - {at: 3s, cut: {from: n1, to: n3, both: true}, until: 14s}
  - {at: 14s, link: {from: n1, to: n2, loss: 100%}}
  - {at: 19s, link: {from: n1, to: n3, loss: 100%}, until: 24s}
expect:
  invariants: [membership]
  at_most: {leave: 1}
