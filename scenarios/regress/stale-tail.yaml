# yaml-language-server: $schema=../schema.json
#
# An ACK says how far the log is known to equal the leader's. n3 comes back with thirty entries that nobody else has, and
# the first that it hears of n2, the new leader, is an entry that does not connect to them. Had n3 acknowledged it before
# it looked, n2 would have committed what it alone has, and both die before it can help n3 any further.
version: 1
name: stale-tail
duration: 45s
nodes: 3
group: {takeover: never}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 60/s, from: n3, start: 5050ms, stop: 5550ms, clients: 0}
  - {submit: 5/s, from: n1, start: 8s, stop: 9s, clients: 0}
  - {submit: 1/s, from: n2, start: 10001ms, stop: 10002ms, clients: 0}
  - {submit: 5/s, from: n1, start: 14s, stop: 20s, clients: 0}
faults:
  - {at: 5s, isolate: n3, for: 5s}
  - {at: 9990ms, cut: {from: n2, to: n1}, for: 1s}
  - {at: 10008ms, cut: {from: n2, to: n3}, for: 1s}
  - {at: 10100ms, crash: n2, for: 15s}
  - {at: 10120ms, crash: n3, for: 100ms}
expect: {final_leader: any, delivered: all}
