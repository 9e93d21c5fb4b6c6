# yaml-language-server: $schema=../schema.json
#
# n1 leads too briefly to compare logs, and n4's old heartbeats say that it could lead.
version: 1
name: logs-never-compared
description: Followers that hold all committed entries elect a leader after two thin ones.
duration: 40s
nodes: [{name: n1, id: 4}, {name: n2, id: 2}, {name: n3, id: 1}, {name: n4, id: 5}, {name: n5, id: 3}]
group: {snapshot_every: 15}
network:
  default: {latency: 1ms, loss: 0%, reorder: 94115ppm}
  links:
    - {from: n4, to: all, bandwidth: 4kbit}
    - {from: all, to: n1, bandwidth: 9kbit}
disk: {latency: 0s..5ms}
workload:
  - {submit: 1/175ms, from: [n5, n2, n3], start: 4s, stop: 30s, size: 1092, clients: 0}
