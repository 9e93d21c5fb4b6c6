version: 1
description: DuckDB keeps its committed rows.
duration: 25s

nodes: 1
server: sleep infinity  # the database is inside the adapter
env: {PYTHONPATH: '{here}/../../../scenarios/servers'}
program: python3 duckdb_set.py
disk: {model: ext4, latency: 1ms..3ms}

workload:
  - {test: g-set, rate: 10/s, stop: 20s}
faults:
  - {at: 4s, crash: n1, for: 1s}
  - {at: 9s, disk: {node: n1, fault: full}, for: 2s}
  - {at: 14s, disk: {node: n1, fault: torn_write}, for: 2s}
  - {at: 15s, power_off: n1, for: 1s}
