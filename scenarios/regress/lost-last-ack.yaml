# yaml-language-server: $schema=../schema.json
#
# Silence makes the leader send again. n1 is dead, and n2's only ACK is lost: n2 has all there is, knows it, and will say
# so only if it is sent the entry once more. Else nothing moves until n3 steps down for want of progress, after 4 s.
version: 1
name: lost-last-ack
duration: 8s
nodes: 3
timing: {detector: fixed, fixed_timeout: 2s, election_timeout: 1s, hold_timeout: 1s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 1/s, from: n3, start: 5s, stop: 5001ms, clients: 0}
faults:
  - {at: 4s, crash: n1}
  - {at: 5003ms, cut: {from: n2, to: n3}, for: 10ms}
expect: {settle: 3s, final_leader: n3, delivered: all}
