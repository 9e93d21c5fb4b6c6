version: 1
description: etcd grows from two members to three, stays linearizable, and starts again after each fault.
duration: 36s

nodes: [n1, n2, {name: n3, server: sh join.sh}]
server: etcd --initial-cluster n1=http://n1:2380,n2=http://n2:2380
files:
  join.sh: |
    ctl() { etcdctl --endpoints n1:2379,n2:2379 "$@"; }
    until test -d data/member/wal || ctl member list | grep -q {name}; do
      sleep 7
      ctl member add {name} --peer-urls http://{name}:2380
    done
    exec etcd --initial-cluster {all:{name}=http://{name}:2380} --initial-cluster-state existing
restart_after: 1s
env:
  PYTHONPATH: '{here}/../../../scenarios/servers'
  ETCD_NAME: '{name}'
  ETCD_DATA_DIR: data
  ETCD_SNAPSHOT_COUNT: '10'
  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
  ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
  ETCD_INITIAL_ADVERTISE_PEER_URLS: http://{name}:2380
  ETCD_ADVERTISE_CLIENT_URLS: http://{name}:2379
program: python3 -m etcd
disk: {model: ext4, latency: 1ms..3ms}
observe:
  leader: 'became leader at term (?<epoch>\d+)'
  follower: 'became follower'

workload:
  - {test: lin-kv, rate: 6/s, start: 2s, stop: 34s}
faults:
  - {at: 13s, crash: leader, for: 2s}
  - {at: 18s, isolate: leader, for: 3s}
  - {at: 24s, pause: leader, for: 2s}
  - {at: 29s, power_off: all, for: 1s}
