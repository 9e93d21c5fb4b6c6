# yaml-language-server: $schema=../schema.json
#
# n5 fails many rehearsals while its links are bad. Afterwards it loses no more than any other
# node, and that must be enough.
version: 1
name: locked-out-by-loss
description: Where all links lose 10%, the highest node need not lose less to take over.
duration: 70s

nodes: 5

timing: {heartbeat_interval: 200ms}

network:
  default: {loss: 10%}

workload:
  - {submit: 2/s, from: [n1, n2, n3], start: 2s, clients: 0}

faults:
  - {at: 3s, crash: n5, for: 2s}
  - {at: 4s, link: {from: all, to: n5, loss: 60%}, for: 25s}

expect:
  final_leader: n5
