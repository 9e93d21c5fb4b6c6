# yaml-language-server: $schema=../schema.json
#
# n3 answers probes at once, but its promise would wait for its disk.
version: 1
name: slow-disk-and-far-node
description: A leader with a slow disk stays if the only other quorum has a distant node.
duration: 19s
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}]
group: {takeover: never, snapshot_every: 30}
timing:
  heartbeat_interval: 319ms
  phi_threshold: 7.391
  phi_window: 124
  phi_min_stddev: 101ms
  phi_acceptable_pause: 1656ms
  answer_timeout: 742ms
  election_timeout: 4859ms
  retransmit: 103ms
  hold_timeout: 3019ms
network:
  default: {latency: {exponential: 250us}, loss: 9773ppm, bandwidth: 100Mbit}
  links:
    - {from: n2, to: n3, latency: {normal: [500us, 125us]}, loss: 17773ppm}
workload:
  - {submit: 1/3ms, start: 13335ms, stop: 13545ms, size: 1943, chain: 6, clients: 0}
  - {submit: 1/1294ms, start: 2073ms, stop: 17669ms, size: 63, clients: 0}
  - {event: e1, from: n1, at: 7287ms, size: 172}
  - {event: e2, from: n2, at: 7673ms, size: 276}
  - {event: e3, from: n1, at: 9959ms, size: 240}
  - {event: e4, from: n3, at: 10548ms, size: 64, after: [e1, e3]}
  - {event: e5, from: n1, at: 12168ms, size: 60, after: [e2, e3]}
  - {event: e6, from: n1, at: 13065ms, size: 131, after: [e2]}
  - {event: e7, from: n3, at: 13561ms, size: 270, after: [e6]}
  - {lights: {approaches: 2, green: 4814ms, yellow: 531ms, all_red: 1269ms, min_green: 1041ms, lamp_drift: 697ppm}}
faults:
  - {at: 1284ms, disk: {node: leader, fault: slow, latency: 593ms}, for: 16385ms}
  - {at: 2882ms, link: {from: n1, to: all, both: true, latency: 622ms}, for: 14787ms}
  - {at: 17670ms, pause: n2}
  - {at: 17670ms, calm: [n1, n3]}
expect:
  settle: 14587941us
  leader_changes: 0
