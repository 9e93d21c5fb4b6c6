# yaml-language-server: $schema=../schema.json
#
# As remove-during-recovery.yaml, but no disk fails: a restart is enough with `storage: volatile`. Here it is the leader
# that leaves, so its successor has to wait.
version: 1
name: leave-during-restart
description: A leader that leaves keeps its vote until a restarted volatile member has recovered.
duration: 90s
nodes: 3
group: {storage: volatile}
network: {transport: tcp, latency: 5ms, loss: 0%, links: [{from: all, to: n1, bandwidth: 4Mbit}]}
workload:
  - {submit: 10/s, size: 20000, from: n3, stop: 20s, clients: 0}
  - {submit: 1/s, from: n2, start: 20s, clients: 0}
  - {leave: n3, at: 25s}
faults: [{at: 22s, crash: n1, for: 1s}]
expect: {delivered: all}
