# yaml-language-server: $schema=../schema.json
#
# As behind-by-epochs, but n3 lacks so few entries that it is not reserved, and so is the first to claim. It has promised epoch 1
# only, and claims above what n1 has promised at once.
version: 1
name: back-after-many-epochs
description: A claim names an epoch above all that the claimant has heard of.
duration: 70s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
faults:
  - {at: 5s, crash: n3, for: 40s}
  - {every: 3s, from: 10s, until: 40s, crash: n2, for: 300ms}
  - {at: 44s, crash: n2}
expect:
  final_leader: n3
  leader_within: 2750ms
