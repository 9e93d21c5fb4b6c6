include: etcd-cluster.yaml
description: A member crashes while it saves the leader's snapshot, and never starts again.
faults:
  - {when: {call: create, node: n3, file: '*.snap'}, crash: it, for: 1s}
