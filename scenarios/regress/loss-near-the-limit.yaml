# yaml-language-server: $schema=../schema.json
#
# n3 loses a little less than a slow leader does. It is replaced by chance, and could return by chance.
version: 1
name: loss-near-the-limit
description: A leader that was replaced for its loss does not return by chance.
seed: 27
duration: 90s
nodes: 3
group: {takeover: eager}
timing: {heartbeat_interval: 130ms, answer_timeout: 360ms, election_timeout: 2750ms}
network: {loss: 0%}
workload:
  - {submit: 3/s, from: [n1, n2], start: 2s, stop: 85s, clients: 0}
faults:
  - {at: 0s, link: {from: n3, to: all, loss: 24%}}
expect: {settle: 8250ms}
