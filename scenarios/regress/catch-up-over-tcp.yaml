# yaml-language-server: $schema=../schema.json
#
# n1 returns behind a thin link and lacks half a megabyte. Heartbeats overtake the pieces on the connection, so they are no
# sign that a piece was lost. Each needless repeat would delay the next piece.
version: 1
name: catch-up-over-tcp
description: A member that catches up over TCP gets each piece about once.
duration: 200s
nodes: 3
network:
  transport: tcp
  default: {latency: 5ms, loss: 0%}
  links:
    - {from: all, to: n1, both: true, latency: 20ms, loss: 1%, bandwidth: 500kbit}
workload:
  - {submit: 1/s, size: 10kB, from: [n2, n3], start: 5s, stop: 55s, clients: 0}
  - {event: late, from: n1, at: 61s}
faults:
  - {at: 3s, crash: n1, for: 57s}
  - {at: 85s, isolate: n1}
expect:
  at_least: {ack: 51}
