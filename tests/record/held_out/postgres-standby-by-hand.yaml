include: postgres-standby.yaml
description: The primary crashes when the standby has the first part of a record that spans two segments.
faults:
  - {when: {call: create, node: n1, file: 'data/pg_wal/xlogtemp*', after: 10s}, disk: {node: n1, fault: hang}, for: 12s}
  - {when: {call: create, node: n1, file: 'data/pg_wal/xlogtemp*', after: 10s}, plus: 11s, crash: n1, for: 1s}
