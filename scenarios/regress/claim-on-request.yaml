# yaml-language-server: $schema=../schema.json
#
# The CLAIM of n2 is lost. The ELECTION of n1 shows that, long before the next repeat is due.
version: 1
name: claim-on-request
description: A claimant answers ELECTION with its CLAIM at once.
duration: 10s
nodes: 2
timing: {retransmit: 450ms, heartbeat_interval: 300ms}  # n1 knows of its quorum within a second, with any seed
network:
  default: {latency: 5ms, loss: 0%}
  links:
    - {from: n1, to: n2, latency: 150ms}
messages:
  - {from: n2, to: n1, type: CLAIM, nth: 1, drop: true}
expect:
  invariants: all
  leader_within: 1400ms
