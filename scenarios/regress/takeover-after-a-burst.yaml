# yaml-language-server: $schema=../schema.json
#
# n3 returns while a backlog fills the links. Its time to take over counts from the last large event.
version: 1
name: takeover-after-a-burst
description: The highest node takes over once large events have stopped filling its links.
seed: 880189560
duration: 105041712us
nodes: [{name: n1, id: 1}, {name: n2, id: 3}, {name: n3, id: 4}, {name: n4, id: 2}]
group: {storage: volatile}
timing:
  heartbeat_interval: 165ms
  phi_threshold: 6.416
  phi_window: 101
  phi_min_stddev: 70ms
  phi_acceptable_pause: 1132ms
  fixed_timeout: 1279ms
  answer_timeout: 322ms
  election_timeout: 2078ms
  retransmit: 172ms
  hold_timeout: 5392ms
network:
  default: {loss: 25421ppm, reorder: 247600ppm, bandwidth: 4Mbit}
workload:
  - {submit: 500/s, start: 6731ms, stop: 7653ms, size: 1848, chain: 10, clients: 0}
  - {dispatch: {cars: 1, ambulances: 1, hospitals: 3, beds: 2, crash_every: 591ms, start: 2169ms, stop: 9204ms, give_back: 6945ms, leg: 278ms, handover: 455ms, stay: 231ms, patience: 2190ms}}
  - {event: e1, from: n2, at: 2340ms, size: 36}
  - {event: e2, from: n1, at: 5131ms, size: 197}
  - {event: e3, from: n1, at: 7312ms, size: 127}
  - {event: e4, from: n1, at: 9192ms, size: 106, after: [e1, e3]}
  - {event: e5, from: n4, at: 9319ms, size: 192, after: [e3]}
  - {event: e6, from: n2, at: 9580ms, size: 85, after: [e2, e3]}
  - {event: big7, from: n4, at: 2349ms, size: 891621}
  - {event: big8, from: n3, at: 8674ms, size: 393512}
faults:
  - {every: 3286ms, from: 892ms, until: 9204ms, clock: {node: n3, drift: 1322ppm}, for: 953ms}
  - {at: 3223ms, cut: {from: n2, to: majority}, for: 7828ms}
  - {every: 4219ms, from: 4091ms, until: 9204ms, cut: {from: followers, to: random}}
  - {every: 1323ms, from: 6762ms, until: 9204ms, partition: [[n1, n2, n4], [n3]], for: 3957ms}
  - {every: 2557ms, from: 8763ms, until: 9204ms, pause: minority, for: 7849ms}
  - {every: 2347ms, from: 1894ms, until: 9204ms, clock: {node: n1, drift: 2692ppm}, for: 4053ms}
  - {at: 9063ms, link: {from: n1, to: all, both: true, latency: 573ms}, for: 141ms}
  - {at: 1146ms, liar: all, for: 3934ms}
  - {at: 9205ms, crash: n2}
  - {at: 9205ms, calm: [n1, n3, n4]}
expect:
  invariants: all
  settle: 7937856us
  completed: all
  tolerated: [missed-fault]
