# This passes. `bellwether fuzz bully.yaml` finds the partition that does not.
version: 1
duration: 30s
nodes: 3
program: ./bully.so
faults:
  - {at: 5s, crash: leader, for: 8s}
expect:
  final_leader: highest
