# yaml-language-server: $schema=../schema.json
#
# Entries overtake each other, so n1 sees one gap after another and asks for each. Every answer brought the next 8 kB along,
# though the answer before it had most of them: the leader's link was full of copies for seconds, and so were its heartbeats.
version: 1
name: answers-fill-the-link
description: Entries that only overtake each other are not sent many times over.
duration: 15s
nodes: 2
network:
  default: {loss: 0%, reorder: 27%, bandwidth: 4Mbit}
workload:
  - {submit: 500/s, from: n2, start: 3s, stop: 6s, size: 160, clients: 0}
  - {submit: 10/s, from: n1, start: 3s, stop: 6s, clients: 0}
expect:
  invariants: all
  delivered: all
  acked_within: 500ms
