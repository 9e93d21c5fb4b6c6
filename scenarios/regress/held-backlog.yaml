# yaml-language-server: $schema=../schema.json
#
# n5 is relieved as a slow leader. Its large events then wait at the new leader for a lost cause, and burden no link.
version: 1
name: held-backlog
description: Events that are held back do not keep their node from taking over.
seed: 820153560
duration: 76965944us

nodes:
  - {name: n1, id: 2}
  - {name: n2, id: 4}
  - {name: n3, id: 5}
  - {name: n4, id: 1}
  - {name: n5, id: 7}
  - {name: n6, id: 6}
  - {name: n7, id: 3}
group: {takeover: eager, snapshot_every: 25}
timing:
  heartbeat_interval: 186ms
  detector: fixed
  phi_threshold: 10.318
  phi_window: 83
  phi_min_stddev: 67ms
  phi_acceptable_pause: 957ms
  fixed_timeout: 1252ms
  answer_timeout: 445ms
  election_timeout: 3002ms
  retransmit: 130ms
  hold_timeout: 5200ms

network:
  default: {latency: {normal: [10ms, 2500us]}, loss: 7541ppm, reorder: 8226ppm, bandwidth: 10Mbit}
  links:
    - {from: n6, to: n2, both: true, latency: {exponential: 2500us}, loss: 15145ppm}
    - {from: n1, to: n2, both: true, latency: 2ms, loss: 26263ppm}

workload:
  - {submit: 100/s, start: 3335ms, stop: 3893ms, size: 73, clients: 0}
  - {submit: 1/130ms, start: 248ms, stop: 8415ms, size: 45, chain: 5, clients: 0}
  - {submit: 1/58ms, start: 3129ms, stop: 8415ms, size: 18125, clients: 0}
  - {submit: 1/129ms, start: 5334ms, stop: 8415ms, size: 20000, clients: 0}
  - {event: e1, from: n7, at: 2751ms, size: 221}
  - {event: e2, from: n5, at: 4907ms, size: 173}
  - {event: e3, from: n2, at: 9071ms, size: 128, after: [e1]}
  - {event: e4, from: n1, at: 9139ms, size: 101}
  - {lights: {green: 3670ms, yellow: 946ms, all_red: 1334ms, min_green: 1658ms}}

faults:
  - {at: 6923ms, link: {from: highest, to: n3, both: true, latency: {exponential: 118500us}, duplicate: 492728ppm}, for: 1492ms}
  - {at: 3316ms, link: {from: all, to: majority, both: true, latency: 140ms, loss: 356451ppm, reorder: 71889ppm}, for: 3284ms}
  - {at: 4360ms, pause: [n3, n6, n7], for: 137ms}
  - {at: 5785ms, isolate: n1, for: 3019ms}
  - {at: 8241ms, cut: {from: leader, to: n1}, for: 174ms}
  - {at: 3129ms, crash: n2, for: 4327ms}
  - {at: 7990ms, crash: leader, for: 5442ms}
  - {at: 7119ms, crash: leader, for: 3456ms}
  - {every: 7111ms, from: 3747ms, until: 8415ms, pause: n1, for: 1258ms}
  - {at: 7127ms, crash: n4}
  - {at: 4348ms, remove: n4}
  - {at: 7128ms, disk: {node: n4, fault: corrupt}}
  - {at: 7129ms, restart: n4}
  - {at: 8416ms, crash: n4}
  - {at: 8416ms, calm: [n1, n2, n3, n5, n6, n7]}

expect:
  invariants: all
  settle: 10698944us
  tolerated: [missed-fault]
