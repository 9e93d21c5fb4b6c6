# yaml-language-server: $schema=../schema.json
#
# n4 leaves, joins again, and later loses its disk. In the log that it recovers it met its old removal, and left once more.
version: 1
name: removal-read-again
description: A member that recovers its memory stays, though the log has a removal of it from before it joined again.
duration: 60s
nodes: 4
workload:
  - {submit: 5/s, from: [n1, n2], start: 2s, stop: 40s, clients: 0}
  - {leave: n4, at: 5s}
  - {join: n4, at: 12s}
faults:
  - {at: 25s, crash: n4, for: 2s}
  - {at: 26s, disk: {node: n4, fault: corrupt}}
expect:
  final_leader: n4
