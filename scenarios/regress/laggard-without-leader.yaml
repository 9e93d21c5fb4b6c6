# yaml-language-server: $schema=../schema.json
#
# n4 returns just when the leader dies, so no leader tells it how much it lacks. It must learn that from the other nodes and leave
# the lead to them: otherwise all wait while it fetches the log.
version: 1
name: laggard-without-leader
duration: 45s
nodes: 5

network:
  default: {latency: 30ms, loss: 0%}

workload:
  - {submit: 20/s, from: [n1, n2], start: 2s, stop: 19s, size: 20000, clients: 0}

faults:
  - {at: 2s, crash: n4, for: 18s}
  - {at: 19s, crash: n3}
  - {at: 20s, crash: n5}

expect:
  invariants: all
  leader_within: 3s
