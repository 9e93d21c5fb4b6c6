# yaml-language-server: $schema=../schema.json
#
# A lamp is called for its green, and the network loses its answer four times in a row. Its phase counted as served, so
# whoever waited there waited for another round, longer than two cycles in all: the others had more cars. A phase that
# nobody answers for is now called once more before it is the turn of others.
version: 1
name: ready-lost-four-times
description: A light whose answers are lost is called once more before others have their turn.
duration: 64s

nodes: [{name: n1, id: 5}, {name: n2, id: 4}, {name: n3, id: 1}, {name: n4, id: 2}, {name: n5, id: 3}]
timing: {answer_timeout: 614ms, election_timeout: 4501ms}

network:
  default: {latency: 5ms, loss: 0%}
disk: {latency: 0s..6ms}

workload:
  - lights:
      {intersections: 3, approaches: 3, green: 2677ms, yellow: 741ms, all_red: 1381ms, min_green: 2487ms, plan: demand,
       cars_every: 2744ms}

messages:
  - {from: n3, to: n1, type: SUBMIT, nth: 1, drop: true}
  - {from: n3, to: n1, type: SUBMIT, nth: 28, drop: true}
  - {from: n3, to: n1, type: SUBMIT, nth: 34, drop: true}
  - {from: n3, to: n1, type: SUBMIT, nth: 35, drop: true}
  - {from: n3, to: n1, type: SUBMIT, nth: 36, drop: true}
  - {from: n3, to: n1, type: SUBMIT, nth: 37, drop: true}

expect:
  settle: 13503ms
  invariants: all
