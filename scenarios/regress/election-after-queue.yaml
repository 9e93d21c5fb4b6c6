# yaml-language-server: $schema=../schema.json
#
# For 16 s the messages of n3 took half a minute, and held up all that it sent after them: its promises, too. Only n1,
# n3 and n5 are left, so none of them could lead. When the link is free at last, they need time for an election; the
# judge did not give it to them.
version: 1
name: election-after-queue
description: A delay on a link keeps back the promises of a node that is needed for a quorum.
seed: 5
nodes: 5
duration: 70s
timing: {heartbeat_interval: 150ms, detector: fixed, fixed_timeout: 1400ms, election_timeout: 2500ms}
network:
  default: {latency: 2ms, loss: 0%}
workload:
  - {submit: 1/100ms, start: 14s, stop: 20s, size: 20000, clients: 0}
  - {submit: 1/s, start: 20s, stop: 60s, clients: 0}
faults:
  - {at: 4s, link: {from: n3, to: all, both: true, latency: 30s}, for: 16s}
  - {at: 6s, pause: n1, for: 14s}
  - {at: 14s, crash: n3, for: 3s}
  - {at: 18s, crash: leader, for: 2s}
  - {at: 20s, pause: [n2, n4]}
expect:
  settle: 7500ms
  invariants: all
