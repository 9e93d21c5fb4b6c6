version: 1
description: A primary with a synchronous standby keeps its documents, and serves again after each fault.
duration: 80s

nodes:
  - {name: n1, setup: initdb --no-sync --wal-segsize 1 data}
  - n2
after: n1
setup: pg_basebackup --host n1 --pgdata data --write-recovery-conf --create-slot --slot {name} --checkpoint fast --no-sync
server: postgres -D data -h * -k . -c hba_file=/node/hba.conf -c shared_buffers=2MB -c synchronous_standby_names=*
restart_after: 1s  # PostgreSQL stops by design when it cannot write its log
files:
  hba.conf: host all,replication all all trust
env: {PYTHONPATH: '{here}/../../../scenarios/servers'}
program: python3 postgres_documents.py
disk: {model: ext4, latency: 1ms..3ms}
observe: {ready: ready to accept}

workload:
  - {test: g-set, rate: 2/s, stop: 74s}
faults:
  - {at: 12s, crash: n1, for: 1s}
  - {at: 22s, isolate: n2, for: 3s}
  - {at: 30s, disk: {node: n1, fault: full}, for: 2s}
  - {at: 40s, power_off: all, for: 1s}
