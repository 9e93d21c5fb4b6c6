# yaml-language-server: $schema=../schema.json
#
# An ACK counts only in the epoch that it names. Nine events of epoch 1 reach n5 and n4 alone, and n4's ACKs take nine
# seconds. Meanwhile n3 leads epoch 2 without them, n5 cuts them from its log, and leads epoch 3, in which other events
# stand at those numbers. If the late ACKs counted, n5 and n3 would commit these with the help of n4, which does not have
# them; both die, and the others would put something else there.
version: 1
name: late-ack
duration: 45s
nodes: 5
group: {takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 1000/s, from: n4, start: 4990ms, stop: 4999ms, clients: 0}
  - {submit: 20/s, from: n5, start: 14050ms, stop: 14650ms, clients: 0}
  - {submit: 5/s, from: [n1, n2], start: 19s, stop: 25s, clients: 0}
faults:
  - {at: 4994ms, cut: {from: [n4, n5], to: [n1, n2, n3], both: true}, for: 5s}
  - {at: 4999500us, link: {from: n4, to: n5, latency: 9300ms}, for: 450ms}   # the ACKs
  - {at: 5500ms, cut: {from: n5, to: n4}, for: 20s}
  - {at: 5500ms, cut: {from: n4, to: [n1, n2, n3], both: true}, for: 12s}
  - {at: 14s, cut: {from: [n3, n5], to: [n1, n2], both: true}, for: 10s}     # they come now
  - {at: 17s, crash: [n3, n5], for: 8s}
expect: {final_leader: n5, delivered: all}
