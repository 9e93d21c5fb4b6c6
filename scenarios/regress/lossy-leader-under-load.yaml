# yaml-language-server: $schema=../schema.json
#
# Enough acknowledgements arrive, so entries do not wait and no follower is silent.
version: 1
name: lossy-leader-under-load
description: A busy leader that loses 45% of what is sent to it is replaced.
seed: 5
duration: 45s
nodes: 5
workload:
  - {submit: 20/s, from: [n1, n2, n3, n4], start: 5s, stop: 40s, clients: 0}
faults:
  - {at: 20s, link: {from: all, to: n5, loss: 45%}}
expect:
  leader_at: {40s: n4}
