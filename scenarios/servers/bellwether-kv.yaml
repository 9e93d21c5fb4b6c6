# yaml-language-server: $schema=../schema.json
#
# The key-value store of the real `bellwether node`. Each seed picks other victims. Snapshots are frequent, so members
# that return get their values from one. The key is for this simulation only.
version: 1
name: bellwether-kv
description: The live key-value store stays linearizable through crashes, partitions and losses of power.
duration: 42s

nodes: 3
server: bellwether node --config node.yaml --id {number} --host {name} --seed {all:{name}:8888}
files:
  key: "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef\n"
  node.yaml: "key: key\ndata: data\nexpect: 3\ngroup:\n  snapshot_every: 20\n"
program: python3 bellwether.py lin-kv
disk: {model: ext4, latency: 1ms..8ms}

observe:
  leader: 'is leader, epoch (?<epoch>\d+)'
  follower: 'is (follower|electing|claiming)'

workload:
  - {test: lin-kv, rate: 15/s, start: 4s, stop: 39s}

faults:
  - {at: 6s, crash: leader, for: 2s}
  - {at: 11s, isolate: n3, for: 6s}   # the highest node, which takes the lead back at about this time
  - {at: 19s, power_off: random, for: 2s}
  - {at: 23s, partition: {shape: halves}, for: 5s}
  - {at: 26s, crash: random, for: 1s}
  - {at: 32s, power_off: all, for: 1s}
