# yaml-language-server: $schema=../schema.json
#
# To take over, n5 needs a second round trip for the newest entries. Its ANSWER comes later than `answer_timeout`.
version: 1
name: claimant-beyond-the-answer
description: A voter waits for the answer of the claimant that has its promise.
duration: 60s
nodes: 5
timing: {heartbeat_interval: 270ms, answer_timeout: 22ms}
network: {latency: 2ms, loss: 0%}
workload:
  - {submit: 20/s, from: [n1, n2, n3], start: 2s, stop: 55s, clients: 0}
faults:
  - {at: 0s, link: {from: all, to: n4, latency: 121ms}}
  - {at: 0s, link: {from: n5, to: all, both: true, latency: 100ms}}
