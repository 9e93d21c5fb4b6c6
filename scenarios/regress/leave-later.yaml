# yaml-language-server: $schema=../schema.json
#
# Voters are not changed if those who vote then and are there could not go on. n1 wants to leave while n2 is dead.
# Without its vote n3 would be one of two and could commit nothing; so n1 stays until n2 is back.
version: 1
name: leave-later
duration: 40s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {leave: n1, at: 6s}
  - {submit: 5/s, from: n3, start: 8s, stop: 25s, clients: 0}
faults:
  - {at: 5s, crash: n2}
expect: {final_leader: n3, delivered: all}
