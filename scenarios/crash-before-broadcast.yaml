# yaml-language-server: $schema=schema.json
#
# n5 leads. It writes its 250th entry to its disk and crashes before it has sent a single message about it.
# In the original sequencer this event is lost: its sender believes that it was submitted, and no other node ever gets
# it.
# Here the sender keeps each event until it is delivered, and repeats it to the next leader, n4, which numbers it in
# epoch 2. When n5 comes back, its last entry is still on its disk; it is removed, because another event has that number
# now.
# Look at: 560 events are accepted and 560 acknowledged, none twice. There are more `order` records than events and
# epochs (three), because one event was numbered twice and delivered once.
version: 1
name: crash-before-broadcast
description: The leader gives an event a number and crashes before it sends it; the next leader numbers it again.
duration: 60s

nodes: 5

workload:
  - {submit: 20/s, from: [n1, n2, n3, n4], start: 2s, stop: 30s, chain: 2, clients: 0}

faults:
  - {when: {kind: order, nth: 250}, plus: 0ms, crash: it, for: 15s}

expect:
  final_leader: n5
  leader_within: 4s
  delivered: all
  at_least: {ack: 560, order: 564}     # 560 events, the first entry of three epochs, and one event again
