# yaml-language-server: $schema=../schema.json
#
# Only the links towards n4 are thin, so its rehearsals pass. It took over again and again without the log.
version: 1
name: eager-behind-thin-link
description: An eager node that was slow must catch up first.
seed: 720023401
duration: 86757ms
nodes: [{name: n1, id: 2}, {name: n2, id: 4}, {name: n3, id: 1}, {name: n4, id: 5}, {name: n5, id: 3}]
group: {takeover: eager, snapshot_every: 3}
timing: {detector: fixed}
network:
  default: {latency: {lognormal: [8ms, 9ms]}, loss: 0%, duplicate: 56154ppm, bandwidth: 10Mbit}
  links:
    - {from: all, to: n4, bandwidth: 17kbit}
disk: {latency: 0s..10ms}
workload:
  - {submit: 1/231ms, from: [n2, n5, n1, n3], start: 6011ms, stop: 60s, size: 1102, clients: 0}
faults:
  - {at: 60001ms, calm: all}
expect:
  invariants: all
