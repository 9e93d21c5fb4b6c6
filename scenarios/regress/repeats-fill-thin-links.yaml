# yaml-language-server: $schema=../schema.json
#
# The leader's links carry a little more than half of the load. It repeated its last entry after each gap between two ACKs, and
# for each NACK. So the queues grew to 8 s, and the heartbeats that told of them waited there. n1, whose queue is the longest,
# then refused the claim of n4, since it had not heard of them yet.
version: 1
name: repeats-fill-thin-links
description: A leader with thin links does not repeat what is still in them, and is relieved at the first try.
duration: 30s
nodes: 5
timing: {heartbeat_interval: 170ms, answer_timeout: 410ms, election_timeout: 2200ms, retransmit: 100ms}

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {submit: 9/s, from: [n1, n2, n4], start: 5s, stop: 20s, size: 20000}

faults:
  - {at: 2s, link: {from: n5, to: all, bandwidth: 850kbit}}
  - {at: 2s, link: {from: n5, to: n1, bandwidth: 750kbit}}
  - {at: 3s, crash: n3}

expect:
  invariants: all
  leader_at: {14s: n4}
  leader_within: 500ms
  at_least: {ack: 135}
