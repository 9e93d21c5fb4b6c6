# yaml-language-server: $schema=../schema.json
#
# A group in which n2 and n3 run the last release until their first restart: give its binary with --program. It has
# only faults that this release survives, so none is long and silent, and no disk is lost.
version: 1
include: operated.yaml
name: upgraded
description: A live group keeps one order and serves its clients while its members are upgraded under faults.
duration: 110s

nodes: 3
server: >-
  sh upgrade.sh {number} {program} {bellwether}
  node --config node.yaml --id {number} --host {address} --expect 3 --seed {others:{address}:8888}

workload:
  - {test: total-order, rate: 3/s, start: 4s, stop: 107s}

faults:
  - {at: 8s, crash: n1, for: 2s}
  - {at: 22s, isolate: n2, for: 3s}
  - {at: 37s, pause: n3, for: 4s}
  - {at: 53s, crash: n2, for: 1s}
  - {at: 66s, cut: {from: n1, to: n3}, for: 3s}
  - {at: 81s, crash: all, for: 1s}
