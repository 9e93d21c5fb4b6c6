# yaml-language-server: $schema=../schema.json
#
# n4 claims, and fetches a large entry for longer than `election_timeout`. The voter that did not send the entry lost its patience
# and claimed. It could not win without n4, but its claim made the other one break off the transfer.
version: 1
name: fetch-not-interrupted
description: A node does not interrupt a claimant without whose vote it cannot win.
duration: 45s
nodes: 4
timing: {election_timeout: 3s}

network:
  default: {latency: 20ms, loss: 0%, bandwidth: 1500kbit}

workload:
  - {event: large, from: n3, at: 3s, size: 1000000}

faults:
  - {at: 0s, isolate: n4, for: 15s}
  - {at: 14900ms, crash: n3}

expect:
  settle: 9s
  invariants: all
  final_leader: n4
  leader_within: 10s
