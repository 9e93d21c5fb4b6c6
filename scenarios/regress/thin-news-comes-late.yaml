# yaml-language-server: $schema=../schema.json
#
# The heartbeats that tell of the leader's thin links wait in them. n1, whose queue is the longest, refused the claim of n4, since
# it had not heard of them yet; and without n1 there is no quorum.
version: 1
name: thin-news-comes-late
description: A leader with thin links is relieved at the first try, although not every voter has heard of them from it.
duration: 30s
nodes: 5
timing: {heartbeat_interval: 170ms, answer_timeout: 410ms, election_timeout: 2200ms, retransmit: 100ms}

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {submit: 9/s, from: [n1, n2, n4], start: 5s, stop: 20s, size: 20000, clients: 0}

faults:
  - {at: 2s, link: {from: n5, to: all, bandwidth: 850kbit}}
  - {at: 2s, link: {from: n5, to: n1, bandwidth: 600kbit}}
  - {at: 3s, crash: n3}

expect:
  settle: 6600ms
  invariants: all
  leader_at: {9s: n4}
  leader_within: 500ms
  at_least: {ack: 135}
