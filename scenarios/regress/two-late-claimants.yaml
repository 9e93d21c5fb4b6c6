# yaml-language-server: $schema=../schema.json
#
# n4 answers the previous election just when the next one begins.
version: 1
name: two-late-claimants
description: After three failed claims of one node, the voters do not wait for another that hears late.
seed: 920138065
duration: 20s
nodes: [{name: n1, id: 3}, {name: n2, id: 2}, {name: n3, id: 5}, {name: n4, id: 4}, {name: n5, id: 1}]
group: {takeover: eager}
timing:
  heartbeat_interval: 346ms
  detector: fixed
  fixed_timeout: 2407ms
  answer_timeout: 539ms
  election_timeout: 3313ms
  retransmit: 277ms
  hold_timeout: 5885ms
network:
  default: {latency: {lognormal: [11ms, 24ms]}, loss: 0%, bandwidth: 100Mbit}
  links:
    - {from: all, to: n4, latency: 2491ms}
disk: {latency: 0s..8ms}
workload:
  - {submit: 1/1067ms, from: [n1, n2, n5], start: 2633ms, stop: 20s, size: 460, clients: 0}
faults:
  - {at: 1ms, link: {from: all, to: n3, bandwidth: 2kbit}}
expect: {settle: 9939ms}
