version: 1
description: A synchronous space of Tarantool, with a master and two replicas, keeps its rows.
duration: 50s

nodes: 3
server: tarantool init.lua
files:
  init.lua: |
    local master = '{name}' == 'n1'
    box.cfg{
      listen = 3301, replication = not master and 'n1:3301' or nil, read_only = not master,
      wal_mode = 'fsync', replication_synchro_quorum = 2,
    }
    box.once('schema', function()
      box.schema.user.grant('guest', 'super')
      box.schema.space.create('set', {is_sync = true}):create_index('primary')
    end)
    require('console').listen('0.0.0.0:3302')
    print('serving')
after: n1
env: {PYTHONPATH: '{here}/../../../scenarios/servers'}
program: python3 tarantool_set.py
disk: {model: ext4, latency: 1ms..3ms}
observe: {ready: serving}

workload:
  - {test: g-set, rate: 5/s, stop: 42s}
faults:
  - {at: 6s, crash: n1, for: 1s}
  - {at: 12s, isolate: n2, for: 3s}
  - {at: 18s, pause: n3, for: 2s}
  - {at: 23s, disk: {node: n1, fault: slow, latency: 200ms}, for: 3s}
  - {at: 30s, power_off: all, for: 1s}
