# yaml-language-server: $schema=../schema.json
#
# n2 restarts while it receives a large entry, and the leader sends it again from its beginning. Then a FRAGMENT_ACK
# from before the restart arrives. The leader goes on behind what that one names, and must go back once more.
version: 1
name: late-fragment-ack
description: A large message arrives although an answer from before a restart of its receiver comes late.
duration: 30s
nodes: 3
network: {latency: 20ms, loss: 0%}
workload:
  - {event: large, from: n3, at: 4s, size: 1000000}
messages:
  - {from: n2, to: n3, type: FRAGMENT_ACK, nth: 8, copy: 4220ms}
  - {from: n3, to: n2, type: FRAGMENT, nth: 12, drop: true} # so n2 gets less than it had before
  - {from: n3, to: n2, type: FRAGMENT, nth: 14, drop: true}
  - {from: n2, to: n1, type: NACK, nth: all, drop: true} # only the leader can help
faults:
  - {when: {kind: send, type: FRAGMENT_ACK, node: n2, nth: 8}, plus: 5ms, power_off: n2, for: 1ms}
expect: {delivered: [large]}
