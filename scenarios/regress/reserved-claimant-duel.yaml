# yaml-language-server: $schema=../schema.json
#
# n2 is reserved whenever it claims. If n3 claimed as soon as it heard that, each would interrupt the other for 20 s.
version: 1
name: reserved-claimant-duel
seed: 9300154256
duration: 84768586us

nodes: [{name: n1, id: 2}, {name: n2, id: 3, rank: 2}, {name: n3, id: 1}]
group: {takeover: never, snapshot_every: 12}
timing:
  heartbeat_interval: 309ms
  detector: fixed
  phi_threshold: 10.299
  phi_window: 155
  phi_min_stddev: 112ms
  phi_acceptable_pause: 1352ms
  fixed_timeout: 2678ms
  answer_timeout: 600ms
  election_timeout: 4521ms
  retransmit: 63ms
  hold_timeout: 3043ms

network:
  default: {latency: {normal: [4ms, 1ms]}, loss: 0%, duplicate: 27978ppm, bandwidth: 4Mbit}

workload:
  - {submit: 1/223ms, from: [n1, n3], start: 1936ms, stop: 11616ms, size: 119, clients: 0}
  - {submit: 1/238ms, from: [n1, n3], start: 1519ms, stop: 11616ms, size: 174, clients: 0}
  - {submit: 1/708ms, start: 1462ms, stop: 25179ms, size: 187, chain: 8, clients: 0}
  - {submit: 1/90ms, start: 4464ms, stop: 11616ms, size: 11250, clients: 0}
  - {event: big1, from: n3, at: 8804ms, size: 295378}
  - {lights: {intersections: 3, green: 4140ms, yellow: 560ms, all_red: 1416ms, min_green: 1757ms}}

faults:
  - {at: 11617ms, clock: {node: n3, drift: 1ppm}}
  - {when: {kind: submit, nth: 2}, partition: {shape: ring}, for: 2683ms}
  - {at: 11617ms, clock: {node: n3, drift: 1ppm}}
  - {when: {kind: trust, nth: 2}, plus: 38ms, partition: {shape: bridge}}
  - {every: 2219ms, from: 6057ms, until: 11616ms, disk: {node: majority, fault: slow, latency: {lognormal: [2ms, 42ms]}}, for: 1654ms}
  - {when: {kind: trust, nth: 2}, plus: 11ms, partition: {shape: halves}, for: 1642ms}
  - {when: {kind: crash, nth: 2}, partition: {shape: one}, for: 1263ms}
  - {at: 4464ms, crash: n2, for: 1991ms}
  - {at: 6994ms, crash: leader, for: 7352ms}
  - {at: 11617ms, clock: {node: n3, drift: 1ppm}}
  - {at: 11617ms, calm: [n2, n3]}

expect:
  invariants: all
  settle: 15370586us
