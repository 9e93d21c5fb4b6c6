version: 1
duration: 30s
nodes: 3
program: ./sequencer.so
workload:
  - {test: total-order, rate: 10/s}
faults:
  - {at: 3s, isolate: n1, for: 3s}
  - {at: 8s, crash: n3, for: 2s}
