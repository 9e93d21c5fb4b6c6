# yaml-language-server: $schema=../schema.json
#
# Now and then a claim of n3 would get through, but it passes no rehearsal.
version: 1
name: lossy-favourite
description: The highest node loses most of what it sends, and stays a follower.
seed: 143
duration: 180s
nodes: 3
network: {loss: 0%}
workload: [{submit: 4/s, from: [n1, n2], start: 3s, stop: 160s, clients: 0}]
faults:
  - {at: 0s, link: {from: n3, to: all, loss: 83%}}
expect:
  invariants: all
  leader_at: {60s: n2, 170s: n2}
