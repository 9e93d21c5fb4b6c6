# yaml-language-server: $schema=../schema.json
#
# Only the link from n1 fills, so n2 answers the probes of n3 at once.
version: 1
name: thin-towards-the-leader
description: A leader with thin inbound links is replaced although only one node submits.
duration: 60s
nodes: 3
network: {loss: 0%}
workload:
  - {submit: 10/s, from: n1, start: 2s, stop: 55s, size: 1000, clients: 0}
faults:
  - {at: 5s, link: {from: all, to: n3, bandwidth: 47kbit}}
expect:
  at_least: {ack: 530}
