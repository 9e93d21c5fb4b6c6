# yaml-language-server: $schema=../schema.json
#
# Both members leave while n3 joins, and n3 misses a part of the log. By the leader's log it has a vote, by its own it
# has none yet: so it cannot lead, and whoever leaves has to go on until it can.
version: 1
name: learner-is-no-candidate
duration: 20s
nodes: 3
timing: {heartbeat_interval: 177ms, election_timeout: 3603ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {join: n3, at: 1300ms}
  - {leave: n2, at: 2200ms}
  - {leave: n1, at: 2200ms}
  - {event: a, from: n2, at: 1200ms}
messages: # n3 hears both members before it gets its vote
  - {from: n3, to: n2, type: JOIN, nth: 1, drop: true}
  - {from: n3, to: n2, type: JOIN, nth: 2, drop: true}
  - {from: n3, to: n1, type: JOIN, nth: all, drop: true}
faults:
  - {when: {kind: recv, type: JOIN}, cut: {from: all, to: n3}, for: 700ms}
expect: {settle: 10809ms, final_leader: n3, delivered: all, at_least: {leave: 2}}
