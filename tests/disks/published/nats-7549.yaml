# nats-server issue 7549: one wrong bit at one of three replicas loses acknowledged messages, if that one leads next.
include: nats.yaml
seed: 5
faults:
  - {at: 12s, crash: all, for: 1s}
  - {at: 12500ms, disk: {node: n1, fault: flip_bit, file: "*/streams/set/msgs/*.blk"}}
