# yaml-language-server: $schema=../schema.json
#
# When the disk of n1 is quick again, all that has waited for it enters a thin link at once.
version: 1
name: repeats-behind-the-disk
description: A node repeats no events while its disk holds back its messages.
duration: 85s
nodes: 3
group: {snapshot_every: 3}
network: {loss: 0%, bandwidth: 190kbit}
workload:
  - {submit: 6/s, start: 4s, stop: 60s, size: 140, clients: 0}
faults:
  - {at: 5s, disk: {node: n1, fault: slow, latency: 3s}, for: 55s}
