# yaml-language-server: $schema=../schema.json
#
# An ACK says how far the log is known to equal the leader's, not how long it is. n3 comes back with entries that
# nobody else has. It hears n1 alone, which has got only some of the large entries from n2, the new leader, and tells
# n3 that both agree up to there. Had n3 acknowledged all that it has, n2 would have committed what it alone has when
# it dies.
version: 1
name: matched-not-held
duration: 50s
nodes: 3
group: {takeover: never}
timing: {detector: fixed, fixed_timeout: 3s}
network:
  default: {latency: 5ms, loss: 0%}
  links:
    - {from: n2, to: n1, bandwidth: 4Mbit}
workload:
  - {submit: 20/s, from: n3, start: 6780ms, stop: 6980ms, size: 800000, clients: 0}
  - {submit: 20/s, from: n3, start: 7500ms, stop: 8s, clients: 0}
  - {submit: 20/s, from: n2, start: 9s, stop: 12s, clients: 0}
faults:
  - {at: 6700ms, cut: {from: n3, to: n1}, for: 1s}
  - {at: 6990ms, isolate: n3, for: 1300ms}
  - {at: 8291ms, crash: n3, for: 1200ms}
  - {at: 9s, cut: {from: n2, to: n3, both: true}, for: 20s}
  - {at: 11s, crash: n2, for: 15s}
expect: {delivered: all}
