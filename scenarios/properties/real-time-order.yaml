# yaml-language-server: $schema=../schema.json
#
# Only the command judges this run. It fails with --set group.quorum=none.
version: 1
name: real-time-order
description: A rule of your own, as a script that reads the trace.
duration: 25s
nodes: 3
workload:
  - {submit: 4/s, stop: 15s}
faults:
  - {at: 5s, isolate: leader, for: 6s}
expect:
  invariants: []
  command: python3 real_time_order.py
