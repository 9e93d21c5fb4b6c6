version: 1
duration: 30s
nodes: 3
program: ./raft.so
workload:
  - {test: lin-kv, rate: 10/s, stop: 28s}
faults:
  - {at: 5s, isolate: leader, for: 4s}
  - {at: 12s, crash: leader, for: 3s}
  - {at: 18s, power_off: all, for: 1s}
