# yaml-language-server: $schema=../schema.json
#
# n7 loses a quarter of its messages each way. There is no load, so only the missing heartbeats can tell it.
version: 1
name: lossy-leader-of-seven
description: A lossy leader measures its links although it always hears some quorum.
duration: 30s
nodes:
  - {name: n1, id: 1}
  - {name: n2, id: 2}
  - {name: n3, id: 3}
  - {name: n4, id: 4}
  - {name: n5, id: 5}
  - {name: n6, id: 6}
  - {name: n7, id: 7}
group: {takeover: eager, storage: volatile, snapshot_every: 37}
timing:
  heartbeat_interval: 330ms
  detector: fixed
  fixed_timeout: 3225ms
  answer_timeout: 520ms
  election_timeout: 5703ms
  retransmit: 346ms
  hold_timeout: 3568ms
network:
  default: {latency: {normal: [3500us, 875us]}, loss: 0%, duplicate: 2133ppm, bandwidth: 4Mbit}
faults:
  - {at: 3s, link: {from: n7, to: all, both: true, loss: 25%}}
expect: {final_leader: n6}
