# yaml-language-server: $schema=../schema.json
#
# The events of n1 need 7.3 Mbit/s. They travel in fragments, so the links of n3 have hardly any queue, and its lag is low.
version: 1
name: large-events-wait
description: A follower whose large events keep waiting complains, and the thin leader is replaced.
duration: 40s
nodes: 3
network: {latency: 200us..2ms, loss: 0%}
workload:
  - {submit: 9/s, from: n1, start: 2s, stop: 35s, size: 102000, clients: 0}
faults:
  - {at: 5s, link: {from: n3, to: all, both: true, bandwidth: 3500kbit}, for: 25s}
expect:
  leader_at: {20s: n2}
  delivered: all
