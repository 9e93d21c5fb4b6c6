# yaml-language-server: $schema=../schema.json
#
# A textbook Bully election with a sequencer, over UDP. It needs no adapter: patterns read what it prints.
# Look at: the second leader. Each half of the partition orders its own events under the same numbers.
version: 1
name: bully
description: Without a quorum, a partition gives two leaders and two orders.
duration: 15s

nodes: 4
server: python3 bully.py {name} {all:{name}}

observe:
  leader: 'I lead'
  follower: 'I follow'
  deliver: 'Event #(?<seq>\d+): (?<event>.*)'

faults:
  - {at: 4s, partition: [[n1, n2], [n3, n4]], for: 7s}

expect:
  violations: [two-leaders, prefix_agreement]
  tolerated: [no-recovery]   # the halves never merge their orders
