# yaml-language-server: $schema=schema.json
#
# A partition splits a group of four into two halves. Half is not a majority, so neither side may have a leader: the
# other side may have one. (So a group of four is no safer than one of three: both survive one crash.)
# In the original bully algorithm both n2 and n4 lead, and each side delivers its own events in its own order.
# Here n4 steps down. All nodes go on accepting events, and after the partition all of these are delivered.
# Look at: there is no `commit` record between about 13 s and 30 s. This does not count as time without a leader,
# because there is no connected majority that could have one.
version: 1
name: even-split
description: A group of four is split in half; no side may lead, and afterwards everything is delivered.
duration: 60s

nodes: 4

workload:
  - {submit: 20/s, from: all, start: 2s, stop: 38s, chain: 3, clients: 0}

faults:
  - {at: 10s, partition: [[n1, n2], [n3, n4]], for: 20s}

expect:
  final_leader: n4
  leader_within: 5s
  delivered: all
  at_least: {ack: 720}
