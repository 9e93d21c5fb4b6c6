include: seaweedfs-masters.yaml
description: A new leader is cut off at once. Its voter restarts, forgets the vote, and wins the same term.
faults:
  - {at: 30s, isolate: leader, for: 3s}
  - {when: {log: 'server.loop.run +leader', after: 30s}, isolate: it, for: 15s}
  - {when: {log: 'server.rv.vote:', after: 30s}, plus: 100ms, crash: it, for: 1s}
