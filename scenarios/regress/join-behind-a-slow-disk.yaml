# yaml-language-server: $schema=../schema.json
#
# With this seed, n3 asks twice for a vote, and the second JOIN waits behind its disk. Meanwhile n3 gets the vote, and is
# removed. That JOIN comes before n3 has acknowledged its removal, and so must not count.
version: 1
name: join-behind-a-slow-disk
description: A JOIN that was sent before the removal of its sender gives that no vote again.
seed: 8300028509
duration: 8s

nodes: 4
group: {snapshot_every: 5}

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {submit: 1/362ms, clients: 3, stop: 7s}
  - {leave: n3, at: 4s}
  - {join: n3, at: 6s}
  - {leave: n3, at: 7500ms}

faults:
  - {at: 0s, disk: {node: n3, fault: slow, latency: 0s..859ms}}
  - {at: 3s, remove: n3}
  - {at: 7s, remove: n3}
  - {at: 7500ms, restart: n3}
expect:
  tolerated: [missed-fault]
