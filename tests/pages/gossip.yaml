version: 1
name: gossip
duration: 10s
nodes: 2
program: python3 gossip.py red note
workload:
  - {test: echo, rate: 3/s, stop: 3s}
