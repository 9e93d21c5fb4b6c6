# yaml-language-server: $schema=../schema.json
#
# The cause of b is lost with n1, and n3 restarts while b waits for it. c comes after b at n3, so it waits until b is
# rejected; and each new leader holds b back for `hold_timeout` anew. That is as it should be, but the judge had
# forgotten at the crash why c waits, and reported `progress`. Found by `fuzz --learn`.
version: 1
name: held-since-before-a-crash
description: An event waits behind one from before a crash whose cause is lost, while the leader changes.
duration: 20s

nodes: 3

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {event: a, from: n1, at: 0s}
  - {event: b, from: n3, at: 1s, after: [a]}
  - {event: c, from: n3, at: 2s}

faults:
  - {at: 0s, crash: n3, for: 1s}
  - {at: 1s, crash: n1}
  - {at: 1s, isolate: n2, for: 3s}
  - {at: 1500ms, crash: [n3, n2], for: 500ms}

expect:
  invariants: [progress]
  at_least: {reject: 1, ack: 1}
