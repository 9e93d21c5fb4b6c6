# yaml-language-server: $schema=../schema.json
#
# The leader needs n2 for its quorum, and four heartbeats of n2 in a row are lost. The leader asks for a sign of life, and stays.
version: 1
name: heartbeats-lost-by-chance
duration: 30s
nodes: 3

network:
  default: {latency: 5ms, loss: 0%}

messages:
  - {from: n2, to: n3, type: HEARTBEAT, nth: 41, drop: true}
  - {from: n2, to: n3, type: HEARTBEAT, nth: 42, drop: true}
  - {from: n2, to: n3, type: HEARTBEAT, nth: 43, drop: true}
  - {from: n2, to: n3, type: HEARTBEAT, nth: 44, drop: true}

faults:
  - {at: 2s, crash: n1}

expect:
  invariants: all
  at_most: {suspect: 2}  # n2 and n3 suspect n1
