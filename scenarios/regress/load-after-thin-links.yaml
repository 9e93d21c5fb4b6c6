# yaml-language-server: $schema=../schema.json
#
# The leader's links have been thin for long when a load begins that they cannot carry. Only now can anybody notice it, so the
# judge of progress counts the time for another leader from here.
version: 1
name: load-after-thin-links
duration: 70s
nodes: 3

network:
  default: {latency: 1ms, loss: 0%}

workload:
  - {submit: 5/s, from: [n1, n2], start: 35s, stop: 55s, size: 20000, clients: 0}

faults:
  - {at: 2s, link: {from: n3, to: all, bandwidth: 400kbit}}

expect:
  invariants: all
  at_least: {ack: 100}
