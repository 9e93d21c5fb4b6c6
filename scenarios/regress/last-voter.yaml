# yaml-language-server: $schema=../schema.json
#
# A change of voters counts as soon as it is in the log. n1 leaves, and n2 is the only voter. It dies, and is back
# with a log that it has yet to deliver: by the voters of before it could commit nothing alone.
version: 1
name: last-voter
duration: 30s
nodes: 2
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {leave: n1, at: 3s}
  - {submit: 5/s, from: n2, start: 6s, stop: 18s, clients: 0}
faults:
  - {at: 5s, crash: n2, for: 50ms}
expect: {final_leader: n2, delivered: all}
