# yaml-language-server: $schema=../schema.json
#
# n3 does not hear the promises for its takeover. That delays its next takeover, but not its part in an election.
version: 1
name: one-failed-takeover
description: A failed claim does not keep a node from the next election.
duration: 40s
nodes: 3
network: {loss: 0%}
faults:
  - {at: 10ms, crash: n3, for: 4000ms}
  - {when: {kind: send, type: CLAIM, nth: 3}, cut: {from: all, to: n3}, for: 1100ms}
  - {at: 9000ms, crash: leader}
expect:
  final_leader: n3
  leader_at: {9500ms: n3}
