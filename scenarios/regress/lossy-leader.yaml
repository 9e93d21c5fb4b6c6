# yaml-language-server: $schema=../schema.json
#
# n4 gets three of five messages. That is enough to answer most probes, but now and then an event waits for seconds.
# Only the sum of many probes shows the loss.
version: 1
name: lossy-leader
description: A leader that loses 40% of its messages is replaced, and does not return.
duration: 60s

nodes: 4

timing: {heartbeat_interval: 200ms}

network:
  default: {loss: 0%}

workload:
  - {submit: 2/s, from: [n1, n2, n3], start: 2s, clients: 0}

faults:
  - {at: 2s, link: {from: all, to: n4, loss: 40%}}

expect:
  leader_at: {35s: n3}
  leader_changes: 1
