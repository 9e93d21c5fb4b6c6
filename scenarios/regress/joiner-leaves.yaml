# yaml-language-server: $schema=../schema.json
#
# The entry that gives n4 its vote reaches only n4 and the leader, and the other two replace it. Their snapshot then has no vote
# for n4, which took that for its removal and left. Only a vote that was committed can be taken away.
version: 1
name: joiner-leaves
description: A joiner whose vote was never committed asks again, though a snapshot tells it so.
duration: 60s
nodes: 4
group: {snapshot_every: 30}
workload:
  - {submit: 20/s, from: [n1, n2], start: 2s, stop: 40s, clients: 0}
  - {join: n4, at: 10s}
faults:
  - {at: 10030ms, partition: [[n3, n4], [n1, n2]], for: 15s}
expect:
  final_leader: n4
