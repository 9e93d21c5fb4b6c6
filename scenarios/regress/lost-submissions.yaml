# yaml-language-server: $schema=../schema.json
#
# Each lost submission was repeated after 200 ms only, and everything behind it waited: one loss in a hundred was enough
# to let two thousand events a second pile up for seconds, so that a crash of five seconds turned thousands of them down.
# The leader now asks for missing numbers as soon as later ones come.
version: 1
name: lost-submissions
duration: 45s

nodes: 5

workload:
  - {submit: 2000/s, from: all, start: 2s, stop: 24s, chain: 3, clients: 0}

faults:
  - {at: 20s, crash: leader, for: 5s}

expect:
  delivered: all
  at_least: {ack: 41000}
