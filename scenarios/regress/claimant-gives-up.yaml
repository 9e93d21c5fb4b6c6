# yaml-language-server: $schema=../schema.json
#
# n4 restarts with an old log, so it gives a claimant 16 s. But that claim fails, and the claimant says that it leaves the
# lead to others: n4 does not wait any longer.
version: 1
name: claimant-gives-up
seed: 325
duration: 51366135us

nodes: [{name: n1, id: 3}, {name: n2, id: 2}, {name: n3, id: 1}, {name: n4, id: 4}]
group: {takeover: eager}

network:
  default: {latency: 1ms, loss: 0%, duplicate: 75370ppm, bandwidth: 100Mbit}
disk: {latency: 0s..10ms}

workload:
  - {submit: 1/496ms, from: [n1, n2, n4], start: 1860ms, stop: 23174ms, size: 1826, chain: 2, clients: 0}
  - {event: e1, from: n1, at: 7955ms, size: 42}
  - {event: e2, from: n2, at: 8437ms, size: 217}
  - {event: e3, from: n3, at: 9972ms, size: 187, after: [e1, e2]}
  - {event: e4, from: n4, at: 16146ms, size: 174, after: [e1, e3]}
  - {event: e5, from: n3, at: 17196ms, size: 198, after: [e2, e3]}
  - {event: e6, from: n2, at: 17234ms, size: 16, after: [e3, e4]}

faults:
  - {every: 5237ms, from: 22279ms, until: 23174ms, disk: {node: minority, fault: torn_write}, for: 1729ms}
  - {every: 1828ms, from: 16608ms, until: 23174ms, clock: {node: lowest, drift: -87117ppm}}
  - {every: 2796ms, from: 13196ms, until: 23174ms, clock: {node: followers, step: 947ms}}
  - {when: {kind: recv, nth: 21}, plus: 11ms, clock: {node: followers, drift: -9773ppm}, for: 3122ms}
  - {every: 2843ms, from: 20662ms, until: 23174ms, clock: {node: crashed, step: -2849ms}, for: 4024ms}
  - {every: 3281ms, from: 16408ms, until: 23174ms, partition: {shape: ring}, for: 5904ms}
  - {when: {kind: order, nth: 4}, cut: {from: it, to: n2}, for: 505ms}
  - {when: {kind: order, nth: 4}, plus: 15ms, crash: it}
  - {at: 2136ms, isolate: n3, for: 812ms}
  - {at: 3266ms, cut: {from: leader, to: n3}, for: 644ms}
  - {at: 2269ms, isolate: highest, for: 901ms}
  - {at: 4604ms, isolate: highest, for: 1279ms}
  - {at: 23175ms, pause: n1}
  - {at: 23175ms, calm: [n2, n3, n4]}

expect:
  invariants: all
  settle: 15006135us
