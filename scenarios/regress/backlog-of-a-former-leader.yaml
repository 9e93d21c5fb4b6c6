# yaml-language-server: $schema=../schema.json
#
# The links of n5 carry its own events, but not repeats of all of them.
version: 1
name: backlog-of-a-former-leader
description: A follower with thin links does not fill them with repeats.
duration: 230s
nodes: 5
network: {latency: 200us..1ms, loss: 0%}
workload:
  - {submit: 20/s, size: 1000, clients: 0}
faults:
  - {at: 30s, until: 200s, link: {from: n5, to: all, bandwidth: 100kbit}}
expect:
  final_leader: n5
