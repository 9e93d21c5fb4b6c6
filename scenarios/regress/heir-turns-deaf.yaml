# yaml-language-server: $schema=../schema.json
#
# n4 learns that all have lost their leader, and then hears nothing more. It gives way long before it suspects them.
version: 1
name: heir-turns-deaf
description: A claimant that hears nobody gives way.
duration: 18s
nodes: 5
timing: {detector: fixed, fixed_timeout: 20s}
network: {latency: 5ms, loss: 0%}
faults:
  - {at: 5s, crash: n5}
  - {at: 5007ms, link: {from: all, to: n4, loss: 100%}}
expect:
  settle: 15s
  leader_within: 6s
