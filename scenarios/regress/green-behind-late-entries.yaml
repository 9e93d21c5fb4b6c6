# yaml-language-server: $schema=../schema.json
#
# The entry with the green of n1 is late, and n1 gets a snapshot instead.
version: 1
name: green-behind-late-entries
description: A lamp shows the green that its node finds in a snapshot.
duration: 70s
nodes: 3
group: {snapshot_every: 4}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 20/s, from: n2, start: 2s, stop: 60s, clients: 0}
  - {lights: {intersections: 3, approaches: 2, green: 5s, yellow: 1s, all_red: 1s, min_green: 2s}}
messages:
  - {from: n3, to: n1, type: ORDER, nth: 1200, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1201, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1202, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1203, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1204, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1205, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1206, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1207, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1208, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1209, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1210, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1211, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1212, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1213, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1214, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1215, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1216, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1217, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1218, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1219, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1220, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1221, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1222, at: 65s}
  - {from: n3, to: n1, type: ORDER, nth: 1223, at: 65s}
