# yaml-language-server: $schema=../schema.json
#
# `retransmit` is shorter than the time that one event needs on its link. Each delivery made the wait short again, until
# repeats filled the link.
version: 1
name: hasty-repeats
description: Repeats of large events do not fill a link.
duration: 25s
nodes: 3
timing: {retransmit: 5ms}
network: {latency: 8ms, loss: 0%, bandwidth: 3Mbit}
workload:
  - {submit: 1/56ms, from: n1, start: 3s, stop: 5s, size: 10000, clients: 0}
expect:
  acked_within: 2s
