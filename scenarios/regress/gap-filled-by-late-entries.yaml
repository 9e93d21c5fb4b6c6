# yaml-language-server: $schema=../schema.json
#
# A slow link becomes fast. One message overtakes many others, so its receiver misses entries and asks for them. They
# were late, not lost, and came one by one, and after each it asked again. The leader answered each time with 64 kB,
# which filled the link for 16 seconds: its heartbeats came too late, and no other could lead either.
version: 1
name: gap-filled-by-late-entries
description: A large answer that is on its way is not sent again, although the question has changed a little.
duration: 30s
nodes: 2
network:
  default: {latency: 2ms, loss: 0%, bandwidth: 4Mbit}
workload:
  - {submit: 1/3ms, from: n2, start: 15s, stop: 15759ms, size: 1576, clients: 0}
faults:
  - {at: 2517ms, link: {from: n1, to: all, both: true, latency: 1164ms}, for: 12925ms}
messages:
  - {from: n2, to: n1, type: ORDER, nth: 150, at: 15540ms}
expect:
  invariants: all
  leader_within: 2s
