# yaml-language-server: $schema=../schema.json
#
# Nobody hears the claims of n5. Its epoch later makes n3 renew its term, which needs n4 or n5.
version: 1
name: renewal-without-takeover
description: Without takeovers, higher followers let the leader renew its term.
duration: 40s
nodes: 5
group: {takeover: never}
network:
  default: {latency: 1ms, loss: 0%}
faults:
  - {at: 0s, cut: {from: [n1, n2, n3], to: [n1, n2, n3]}, for: 4s}
  - {at: 0s, crash: n4, for: 10s}
  - {at: 900ms, cut: {from: n5, to: all}, for: 19s}
  - {at: 12s, crash: n1}
expect:
  final_leader: n3
