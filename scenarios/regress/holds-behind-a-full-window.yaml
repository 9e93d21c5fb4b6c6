# yaml-language-server: $schema=../schema.json
#
# The causes of b and e are lost with n3's memory. The large event c fills n2's window, so e reaches the leader only when b is
# rejected, and is then held for its own `hold_timeout`. The judge must allow that.
version: 1
name: holds-behind-a-full-window
description: Two events with lost causes are held one after the other.
duration: 30s
nodes: 3
group: {storage: volatile}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {event: a, from: n3, at: 0s}
  - {event: b, from: n2, at: 0s, after: [a]}
  - {event: c, from: n2, at: 0s, size: 650000}
  - {event: d, from: n3, at: 0s}
  - {event: e, from: n2, at: 0s, after: [d]}
faults:
  - {at: 1s, crash: n3, for: 100ms}
expect:
  settle: 8s
  at_least: {reject: 2}
