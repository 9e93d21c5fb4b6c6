# yaml-language-server: $schema=../schema.json
#
# While its link is thin, n1 needs seconds for each piece of the log. Then the link is well, and one piece is lost. It must
# not wait for three times as long as the piece before it took.
version: 1
name: piece-lost-after-a-thin-link
description: A lost piece of the log is repeated soon, even if earlier ones were slow.
duration: 25s
nodes: 3
timing: {heartbeat_interval: 150ms, answer_timeout: 200ms, election_timeout: 1s, hold_timeout: 1s, detector: fixed, fixed_timeout: 10s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 40/s, from: n2, start: 3s, stop: 5s, size: 15kB, clients: 0}
faults:
  - {at: 2s, crash: n1, until: 6s}
  - {at: 2s, cut: {from: n1, to: n2, both: true}}
  - {at: 6s, link: {from: n3, to: n1, bandwidth: 200kbit}, until: 18s}
  - {at: 18s, link: {from: n3, to: n1, loss: 100%}, for: 3s}
expect:
  settle: 3s
  delivered: all
