# yaml-language-server: $schema=../schema.json
#
# n2 loses CLAIM and COORDINATOR, and first hears that the epoch is closed.
version: 1
name: missed-claim
description: A node that has missed a claim does not take the end of the old term for a crash.
seed: 21
duration: 35s
nodes:
  - {name: n1, id: 9}
  - {name: n2, id: 8}
  - {name: n3, id: 5}
  - {name: n4, id: 2}
  - {name: n5, id: 3}
  - {name: n6, id: 6}
  - {name: n7, id: 7}
  - {name: n8, id: 1}
  - {name: n9, id: 4}
timing:
  heartbeat_interval: 149ms
  detector: fixed
  fixed_timeout: 1226ms
  answer_timeout: 218ms
  election_timeout: 2394ms
  retransmit: 37ms
  hold_timeout: 2566ms
network:
  default: {loss: 0%, bandwidth: 100Mbit}
disk: {latency: 0s..7ms}
workload:
  - {submit: 1/175ms, from: [n7, n6, n3, n9, n4, n8], start: 5712ms, stop: 35s, size: 12, clients: 0}
faults:
  - {at: 901ms, link: {from: all, to: n5, both: true, loss: 69%}}
  - {at: 4153ms, link: {from: all, to: n1, loss: 28%}}
  - {at: 9834ms, link: {from: all, to: n2, loss: 13%, bandwidth: 182kbit}}
expect: {settle: 7182ms}
