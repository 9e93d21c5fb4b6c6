# yaml-language-server: $schema=../schema.json
#
# While n5 fetches the log, n4 wins another epoch. The next claim of n5 would end that term, and so on.
version: 1
name: two-distant-claimants
description: A claimant that is overtaken while it fetches leaves the lead to others.
seed: 319
duration: 40s
nodes: 5
timing: {heartbeat_interval: 134ms, detector: fixed, fixed_timeout: 1054ms, answer_timeout: 616ms, election_timeout: 2735ms}
network: {latency: 8ms..47ms, loss: 0%}
workload:
  - {submit: 4/s, from: [n1, n2, n3], start: 9s, stop: 35s, clients: 0}
faults:
  - {at: 2824ms, link: {from: all, to: n4, both: true, latency: 452ms}}
  - {at: 4616ms, link: {from: n5, to: all, latency: 1123ms}}
expect: {settle: 8205ms}
