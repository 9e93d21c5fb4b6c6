# yaml-language-server: $schema=../schema.json
#
# What is fetched must connect. n3 has two entries of epoch 1 alone, n2 has some of epoch 2 alone; then n3 leads epoch 4
# and n1 gets its log. When n2 fetches n1's log in its turn, the two agree on less than either thinks at first: asked
# for what follows n2's, n1 names a place that n2 has otherwise, and n2 must ask once more, further back.
version: 1
name: three-generations
duration: 50s
nodes: 3
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 20/s, from: n3, start: 5050ms, stop: 5150ms, clients: 0}
  - {submit: 20/s, from: n2, start: 7100ms, stop: 7300ms, clients: 0}
  - {submit: 5/s, from: n1, start: 16s, stop: 25s, clients: 0}
faults:
  - {at: 5s, isolate: n3, for: 5s}
  - {when: {kind: order, nth: 4}, cut: {from: it, to: all}, for: 1s}
  - {at: 7500ms, crash: n2}
  - {at: 12s, crash: n3, for: 10s}
  - {at: 14500ms, restart: n2}
expect: {final_leader: n3, delivered: all}
