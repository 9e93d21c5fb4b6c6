# yaml-language-server: $schema=../schema.json
#
# The heartbeats that n3 gets make it believe that there is no leader.
version: 1
name: old-news-without-takeover
description: Without takeovers, voters keep their leader against a higher node that hears them late.
seed: 900132554
duration: 25s
nodes: 3
group: {takeover: never, storage: volatile}
timing: {detector: fixed}
network:
  default: {loss: 0%, reorder: 231345ppm}
  links:
    - {from: all, to: n3, latency: 1ms..9798ms}
workload:
  - {submit: 1/747ms, from: [n2, n1], start: 5564ms, stop: 15s, size: 313}
