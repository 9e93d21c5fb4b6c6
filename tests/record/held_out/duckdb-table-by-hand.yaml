include: duckdb-table.yaml
description: The disk is full when a commit starts a checkpoint.
faults:
  - {when: {call: write, file: set.db, after: 8s}, disk: {node: n1, fault: full}, for: 1s}
