# yaml-language-server: $schema=../schema.json
#
# At 4.6 s most voters refuse the claim of n5. The leader n4 promises, and is cut off at once. They follow it until
# they suspect it.
version: 1
name: cut-off-while-yielding
description: A leader that is cut off as it steps down costs one election, like any other.
seed: 880141602
duration: 32522ms
nodes:
  - {name: n1, id: 5}
  - {name: n2, id: 3}
  - {name: n3, id: 4}
  - {name: n4, id: 6}
  - {name: n5, id: 7}
  - {name: n6, id: 1}
  - {name: n7, id: 2}
timing:
  heartbeat_interval: 218ms
  detector: fixed
  phi_threshold: 6.299
  phi_window: 244
  phi_min_stddev: 81ms
  phi_acceptable_pause: 1509ms
  fixed_timeout: 1790ms
  answer_timeout: 281ms
  election_timeout: 3217ms
  retransmit: 50ms
  hold_timeout: 2590ms
network:
  default: {latency: 3ms..4ms, loss: 0%, duplicate: 34155ppm, reorder: 266879ppm}
  links:
    - {from: n4, to: all, latency: {lognormal: [3ms, 5ms]}, loss: 19340ppm}
    - {from: n1, to: all, both: true, latency: {exponential: 1250us}, loss: 6076ppm}
    - {from: n1, to: n3, both: true, latency: {exponential: 2ms}, loss: 22923ppm}
workload:
  - {submit: 1/163ms, stop: 15508ms, size: 20, clients: 0}
  - {submit: 1000/s, from: n5, start: 2364ms, stop: 2381ms, size: 16000, clients: 0}
  - {leave: n7, at: 5689ms}
  - {join: n7, at: 8574ms}
  - {leave: n4, at: 6047ms}
  - {join: n4, at: 7261ms}
faults:
  - {at: 1ms, link: {from: all, to: all, latency: 0s..37ms, loss: 0%, reorder: 100%}, for: 15507ms}
  - {at: 10510ms, remove: n7}
  - {at: 13402ms, restart: n7}
  - {at: 12701ms, crash: leader, for: 409ms}
  - {when: {kind: send, nth: 11, type: PROMISE}, isolate: it, for: 4249ms}
  - {when: {kind: send, type: CLAIM}, plus: 3ms, isolate: it, for: 2607ms}
  - {at: 15509ms, calm: all}
expect:
  settle: 9651ms
  invariants: all
  tolerated: [missed-fault]
