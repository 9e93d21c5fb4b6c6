# yaml-language-server: $schema=../schema.json
#
# As the leader, n3 has sent n2 a large entry. Soon afterwards it follows n2, and a burst of its events is lost. It must
# repeat the newest one too, so that n2 asks for all others at once.
version: 1
name: losses-after-a-large-entry
description: Lost events are repeated together, also soon after a large message.
duration: 40s
nodes: 3
group: {takeover: never}
network:
  default: {latency: 1ms, loss: 0%, bandwidth: 2Mbit}
workload:
  - {event: large, from: n3, at: 2s, size: 900000}
  - {submit: 20/s, from: n3, start: 11s, stop: 11800ms, size: 10000, clients: 0}
faults:
  - {at: 6s, pause: n3, for: 4s}
  - {at: 11s, cut: {from: n3, to: n2}, for: 900ms}
expect:
  final_leader: n2
  acked_within: 5s
