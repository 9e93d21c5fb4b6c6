# yaml-language-server: $schema=../schema.json
#
# The first fragments are repeated before their answers can come. These were then taken for answers to the repeats: the round
# trip seemed short, so every fragment was repeated, and the window stayed at its least. The event took up to 35 s.
version: 1
name: large-event-far-away
description: On a link with a long delay, fragments grow and are not repeated.
duration: 60s
nodes: 2
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {event: large, from: n2, at: 10s, size: 800000}
faults:
  - {at: 3s, link: {from: n1, to: n2, both: true, latency: 600ms}, for: 50s}
expect:
  invariants: all
  delivered: all
  acked_within: 15s
