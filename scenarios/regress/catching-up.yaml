# yaml-language-server: $schema=../schema.json
#
# A quorum that is catching up is progress. n1 has been away for 120 entries of 50 kB, which n2 gives it over a thin
# link when n3, the leader, is dead. That takes twelve seconds, and n2 leads all the while, though it can commit
# nothing.
version: 1
name: catching-up
duration: 60s
nodes: 3
group: {takeover: never}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
  links:
    - {from: n2, to: n1, bandwidth: 4Mbit}
workload:
  - {submit: 120/s, from: n3, start: 4s, stop: 5s, size: 50000, clients: 0}
  - {submit: 5/s, from: [n1, n2], start: 8s, stop: 30s, clients: 0}
faults:
  - {at: 3s, isolate: n1, for: 3s}
  - {at: 5900ms, crash: n3}
expect: {settle: 3s, final_leader: n2, leader_changes: 1, delivered: all}
