"""Published bugs of packaged servers. The search gets only `search`; `cause` judges what it finds."""
import typing


class Bug(typing.NamedTuple):
    search: str  # the arguments of fuzz
    version: str
    cause: list  # patterns that the trace must have
    fixed: str = ""
    decisive: str = ""  # without a fixed version: a pattern for the faults that the failure must need
    missed: bool = False  # no search has found it yet


ZOOKEEPER, SYNCOBJ = "/usr/share/java/zookeeper.jar", "/usr/lib/python3/dist-packages/pysyncobj"
LOST, EMPTY_LOG = '"invariant":"lost-add"', r"FileHeader\.deserialize"
NETWORK = "(isolate|partition|cut|link):"
BUGS = {
    "etcd-14370": Bug("etcd-single.yaml", "etcd=3.4.16", ['"invariant":"not-linearizable"'], fixed="etcd"),
    "etcd-20418": Bug("etcd.yaml", "etcd", ['"invariant":"not-linearizable"', '"kind":"pause"'], decisive="pause",
                      missed=True),
    "redis-10737": Bug("redis.yaml", "redis-server=7.0.0", [LOST, "loses the (re)?name .*appendonly"],
                       fixed="redis-server"),
    "nats-7564": Bug("nats.yaml --faults power_off", "nats-server", [LOST, r'bytes of [^"]*\.blk'],
                     decisive="power_off"),
    "nats-7549": Bug("nats.yaml --faults crash,flip_bit", "nats-server", [LOST, r'"loss".*streams/set/msgs/\d+\.blk'],
                     decisive="flip_bit"),
    "nats-diverges": Bug("nats.yaml", "nats-server", [LOST], decisive=NETWORK),
    "zookeeper-1621": Bug("zookeeper.yaml --faults full", ZOOKEEPER, ["No space left", EMPTY_LOG], decisive="full"),
    "zookeeper-2332": Bug("zookeeper.yaml", ZOOKEEPER, [EMPTY_LOG], decisive="crash|rolling_restart"),
    "syncobj-84": Bug("syncobj.yaml --faults power_off", SYNCOBJ, [LOST, "msync of journal"], decisive="power_off"),
    "syncobj-169": Bug("syncobj.yaml --faults partition,link,pause", SYNCOBJ, [LOST], decisive=NETWORK, missed=True),

    # Chosen without knowledge of the search. Beside each scenario, NAME-by-hand.yaml shows its bug.
    "leveldb-manifest": Bug("held_out/leveldb-ranges.yaml", "leveldb=1.22",
                            ['"kind":"loss".*MANIFEST-000001', "no meta-nextfile entry"], fixed="leveldb=1.23"),
    "duckdb-checkpoint": Bug("held_out/duckdb-table.yaml", "python-duckdb=1.4.4",
                             [LOST, "Failed to create checkpoint.*No space left"], fixed="python-duckdb=1.5.1"),
    "seaweedfs-8677": Bug("held_out/seaweedfs-masters.yaml", "seaweedfs=4.09",
                          ["start from previous saved state", r"epoch [1-9]\d* is led by n\d and by"],
                          fixed="seaweedfs=4.18", missed=True),
    "etcd-11888": Bug("held_out/etcd-cluster.yaml", "etcd=3.4.7", [r"state\.commit \d+ is out of range"],
                      fixed="etcd=3.4.9", missed=True),
    "tarantool-5185": Bug("held_out/tarantool-sync.yaml", "tarantool",
                          ["Quorum collection .* is timed out", "on n1 was killed by signal 11"],
                          decisive="hang|slow", missed=True),
    "postgres-contrecord": Bug("held_out/postgres-standby.yaml", "postgresql=13.3",
                               ['"node":"n2".*invalid contrecord length'], fixed="postgresql=13.5", missed=True),
}
