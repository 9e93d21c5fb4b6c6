# yaml-language-server: $schema=../schema.json
#
# A piece takes longer than `retransmit`. If each repeated request were answered, copies would fill n1's link.
version: 1
name: snapshot-thin-link
description: A snapshot arrives over a thin link in about the time that its bytes take.
duration: 40s
nodes: 3
group: {snapshot_every: 20}
network:
  default: {latency: 5ms, loss: 0%}
  links:
    - {from: all, to: n1, bandwidth: 200kbit}
workload:
  - {submit: 20/s, from: n3, start: 3s, stop: 7s, kv_keys: 80, kv_fill: true, size: 3000, clients: 0}
faults:
  - {at: 2s, crash: n1, for: 6s}
expect:
  delivered: all
  at_most: {snapshot: 1}
