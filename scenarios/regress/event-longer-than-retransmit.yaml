# yaml-language-server: $schema=../schema.json
#
# Each event occupies the link for 0.55 s, so one repeat of each would overload it.
version: 1
name: event-longer-than-retransmit
description: Repeats do not fill a link that carries the load.
seed: 866
duration: 70s
nodes: 3
group: {takeover: eager}
network: {loss: 0%}
workload:
  - {submit: 1/s, from: n1, start: 2s, stop: 60s, size: 10000, clients: 0}
faults:
  - {at: 0s, link: {from: all, to: n3, bandwidth: 146kbit}}
expect:
  sent_at_most: {COORDINATOR: 2, SUBMIT: 70}
