include: leveldb-ranges.yaml
description: The power fails when CURRENT of a new database is durable, and the MANIFEST that it names is not.
faults:
  - {when: {call: sync, file: range-1/MANIFEST-000002}, power_off: n1, for: 1s}
