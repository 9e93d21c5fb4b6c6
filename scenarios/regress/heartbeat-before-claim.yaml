# yaml-language-server: $schema=../schema.json
#
# That heartbeat names no leader, like that of a node which has only lost sight of it.
version: 1
name: heartbeat-before-claim
description: A takeover succeeds although the claimant's next heartbeat arrives before its CLAIM.
duration: 15s
nodes: 3
network:
  default: {latency: 1ms, loss: 0%}
faults:
  - {at: 0s, crash: n3, for: 4s}
messages:
  - {from: n3, to: n1, type: CLAIM, nth: 1, drop: true}
  - {from: n3, to: n1, type: CLAIM, nth: 2, drop: true}
  - {from: n3, to: n2, type: CLAIM, nth: 1, drop: true}
  - {from: n3, to: n2, type: CLAIM, nth: 2, drop: true}
expect:
  leader_changes: 1
  final_leader: n3
