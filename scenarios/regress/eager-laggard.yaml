# yaml-language-server: $schema=../schema.json
#
# n5 takes over eagerly and has to fetch a large event. Before that is done, the old leader claims a higher epoch. n5 then catches
# up as a follower; if it claimed again at once, the same would happen again and again.
version: 1
name: eager-laggard
seed: 9200049489
duration: 50s

nodes: [{name: n1, id: 3}, {name: n2, id: 4}, {name: n3, id: 1}, {name: n4, id: 2}, {name: n5, id: 5}]
group: {takeover: eager}
timing:
  heartbeat_interval: 179ms
  detector: fixed
  phi_threshold: 8.322
  phi_window: 43
  phi_min_stddev: 61ms
  phi_acceptable_pause: 986ms
  fixed_timeout: 1882333us
  answer_timeout: 843666us
  election_timeout: 3921ms
  retransmit: 207ms
  hold_timeout: 5403ms

network:
  default: {latency: 17ms, loss: 1904ppm, reorder: 161633ppm, bandwidth: 3Mbit}
  links:
    - {from: n1, to: all, both: true, latency: {exponential: 3750us}, loss: 23553ppm}

workload:
  - {submit: 1/24ms, from: n5, start: 3788ms, stop: 4460ms, size: 14679, clients: 0}
  - {submit: 1/1237ms, stop: 17843ms, size: 20, clients: 0}
  - {event: big1, from: n3, at: 3038ms, size: 592961}
  - {lights: {intersections: 3, green: 5612ms, yellow: 1497ms, all_red: 1064ms, min_green: 4918ms, lamp_drift: 224ppm}}

faults:
  - {every: 1355ms, from: 7242ms, until: 17843ms, clock: {node: n4, drift: -794ppm}, for: 1409ms}
  - {at: 1328ms, link: {from: leader, to: all, both: true, bandwidth: 229kbit}, for: 16515ms}
  - {at: 17844ms, calm: [n1, n2, n3, n5]}

expect:
  invariants: all
  settle: 12859778us
