# yaml-language-server: $schema=../schema.json
#
# n7 returns without a large entry, when every node is needed for a quorum. It claims, and fetches the entry from n6. But
# n6 claimed again before the entry had arrived: what it had planned before it promised was still in force. n7 refused and
# claimed above that, the fetch began anew, and so on for minutes. Now a promise gives the claimant its time.
version: 1
name: duel-over-a-large-entry
description: A node fetches a large entry before it leads, and the node that has it waits for that.
seed: 3018249
duration: 36s

nodes: 7
timing: {heartbeat_interval: 271ms, detector: fixed, answer_timeout: 521ms}

network:
  default: {loss: 0%, duplicate: 7%, bandwidth: 4Mbit}

workload:
  - {submit: 1/2s, from: [n1, n4, n5, n6], start: 0s, stop: 23s, size: 1498, chain: 5, clients: 0}
  - {event: large, from: n2, at: 3600ms, size: 300000}

faults:
  - {at: 533ms, disk: {node: highest, fault: full}, for: 603ms}
  - {at: 9128ms, pause: lowest}
  - {every: 5819ms, from: 7898ms, until: 10392ms, isolate: highest, for: 1630ms}
  - {at: 9442ms, crash: leader, for: 1826ms}
  - {at: 10392ms, isolate: [n3, n4]}
  - {at: 10392ms, calm: [n2, n5, n6, n7]}

expect:
  invariants: all
  leader_within: 6s
