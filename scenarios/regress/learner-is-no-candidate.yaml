# yaml-language-server: $schema=../schema.json
#
# Both members leave while n3 joins, and n3 misses a part of the log. By the leader's log it has a vote, by its own it has
# none yet: so it cannot lead, and whoever leaves has to go on until it can.
version: 1
name: learner-is-no-candidate
duration: 20s
nodes: 3
timing: {heartbeat_interval: 177ms, election_timeout: 3603ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {join: n3, at: 0s}
  - {leave: n2, at: 2s}
  - {leave: n1, at: 2s}
  - {event: a, from: n2, at: 1600ms, size: 716344}
messages:
  - {from: n2, to: n3, type: FRAGMENT, nth: 5, at: 2s}
  - {from: n2, to: n3, type: FRAGMENT, nth: 6, at: 2s}
  - {from: n2, to: n3, type: FRAGMENT, nth: 7, at: 2s}
  - {from: n2, to: n3, type: FRAGMENT, nth: 8, at: 2s}
faults:
  - {at: 0s, isolate: n3, for: 1500ms}
expect: {settle: 10809ms, final_leader: n3, delivered: all, at_least: {leave: 2}}
