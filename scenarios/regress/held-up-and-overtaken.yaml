# yaml-language-server: $schema=../schema.json
#
# After the fault, some messages of n3 overtake those that it still delays. The judge took the link for free.
version: 1
name: held-up-and-overtaken
description: A link is held up until messages arrive in order.
seed: 730030647
duration: 74981ms
nodes: [{name: n1, id: 1, rank: -1}, {name: n2, id: 2, rank: 1}, {name: n3, id: 3, rank: 1}]
group: {takeover: eager, storage: volatile}
timing:
  heartbeat_interval: 163ms
  detector: fixed
  phi_threshold: 8.418
  phi_window: 262
  phi_min_stddev: 62ms
  phi_acceptable_pause: 995ms
  fixed_timeout: 1237ms
  answer_timeout: 379ms
  election_timeout: 2217ms
  retransmit: 39ms
  hold_timeout: 2531ms
network:
  default: {loss: 0%, reorder: 100666ppm}
workload:
  - {submit: 1/627ms, from: [n2, n1], start: 186ms, stop: 60s, size: 281, clients: 0}
faults:
  - {at: 1156ms, link: {from: n3, to: all, latency: 9802ms}}
  - {at: 60001ms, calm: all}
expect:
  settle: 6651ms
  invariants: all
