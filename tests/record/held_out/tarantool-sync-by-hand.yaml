include: tarantool-sync.yaml
description: The replicas acknowledge a row while the master, tired of waiting, writes its rollback to a slow disk.
faults:
  - {at: 10s, disk: {node: [n2, n3], fault: hang}, for: 6s}
  - {at: 15s, disk: {node: n1, fault: hang}, for: 2s}
