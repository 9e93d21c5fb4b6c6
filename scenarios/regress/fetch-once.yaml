# yaml-language-server: $schema=../schema.json
#
# n3 returns, claims, and fetches 60 kB over a thin link, which takes 1.3 s. Meanwhile it asked again and again, and got five
# more copies, which kept the link busy for the next 6 s: no event reached the new leader. Now a question is not answered
# again while the answer is on its way.
version: 1
name: fetch-once
description: A claimant that asks again for a log that is on its way to it does not get it twice.
duration: 13s
nodes: 3
timing: {election_timeout: 4978ms, retransmit: 39ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 1/314ms, start: 2s, stop: 4s, size: 20000, clients: 0}
faults:
  - {at: 0s, crash: n3, for: 4s}
  - {at: 0s, link: {from: all, to: n3, bandwidth: 381kbit}}
  - {at: 3s, crash: leader, for: 2s}
expect:
  settle: 14934ms
  invariants: all
  at_least: {ack: 4}
