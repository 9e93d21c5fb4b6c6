"""Rows for live members: their commands, the client API and HTTP."""

from desk import Cost, Row, command
from runs import scenario
from servers import Etcd, Member, ports_of


def keys(size):
    return 30_000 * size


def pair(number):
    """110 bytes, with keys all over the store."""
    return {"key": f"key{number * 7919 % 1_000_003}", "value": f"{number:0100}"}


def founder(desk, data, *flags):
    desk.remove(data)
    return Member(desk, data, "--id", 1, "--expect", 1, "--seed", f"127.0.0.1:{ports_of(data)[0]}", *flags)


def put_all(desk, member, numbers):
    lines = desk.file(f"pairs-{numbers.start}-{numbers.stop}", (" ".join(pair(i).values()) for i in numbers))
    return member.cost_of(lambda: desk.call("submit", "--to", member.address, "--type", "kv.put", stdin=lines))


def fill(desk, size, name="data", *flags):
    with founder(desk, f"{name}-{size}", *flags) as member:
        return put_all(desk, member, range(keys(size)))


def filled(desk, size):
    if not desk.has(f"data-{size}"):
        fill(desk, size)
    return Member(desk, f"data-{size}")


def on_member(job):
    """`job` takes the desk, the size and the member."""
    def measure(desk, size):
        with filled(desk, size) as member:
            member.rest()
            return member.cost_of(lambda: job(desk, size, member))
    return measure


def in_turn(request):
    def ask(_, size, member):
        member.ask(map(request, range(200 * size)))
    return on_member(ask)


def over_http(path):
    def get(_, size, member):
        for _ in range(50 * size):
            member.get(path)
    return on_member(get)


def single_commands(desk, size, member):
    costs = [desk.call("kv", "put", f"key{i}", "value", "--to", member.address) for i in range(5 * size)]
    return Cost(sum(cost.work for cost in costs), costs[0].megabytes)


def restart(desk, size):
    with filled(desk, size):
        pass
    with filled(desk, size) as member:
        return member.cost()


backup = on_member(lambda desk, size, member: desk.call("backup", "--to", member.address, "-o", f"backup-{size}"))


def restore(desk, size):
    if not desk.has(f"backup-{size}"):
        backup(desk, size)
    desk.remove(f"restored-{size}")
    return desk.call("restore", f"backup-{size}", "--data", f"restored-{size}")


def join(desk, size):
    desk.remove(f"newcomer-{size}")
    with founder(desk, f"joined-{size}") as first:
        def newcomer():
            with Member(desk, f"newcomer-{size}", "--id", 2, "--seed", first.address) as second:
                second.wait_until(lambda: second.ask([{"type": "STATUS"}]).get("history_complete"))
                return second.cost()
        put_all(desk, first, range(keys(size)))
        return first.cost_of(newcomer)


def record(desk, size):
    desk.remove(f"recording-{size}")
    return fill(desk, size, "recorded", "--record", f"recording-{size}")


def recording(desk, size):
    if not desk.has(f"recording-{size}"):
        record(desk, size)
    return f"recording-{size}"


def fill_etcd(desk, size):
    desk.remove(f"etcd-{size}")
    batches = ({"success": [{"request_put": Etcd.encoded(pair(first + i))} for i in range(100)]}
               for first in range(0, keys(size), 100))
    with Etcd(desk, f"etcd-{size}") as etcd:
        return etcd.cost_of(lambda: etcd.ask("txn", batches))


def on_etcd(job=None):
    """Without a job, the cost of its start."""
    def measure(desk, size):
        if not desk.has(f"etcd-{size}"):
            fill_etcd(desk, size)
        with Etcd(desk, f"etcd-{size}") as etcd:
            return etcd.cost_of(lambda: job(desk, size, etcd)) if job else etcd.cost()
    return "etcd", measure


def etcd_in_turn(call, fields):
    return on_etcd(lambda _, size, etcd: etcd.ask(call, (Etcd.encoded(fields(i)) for i in range(200 * size))))


def key_of(number):
    return {"key": pair(number)["key"]}


LIVE = scenario("live", lambda size: {
    "duration": "9s", "network": {"default": {"latency": "1ms..3ms", "loss": "0%"}},
    "workload": [{"submit": f"{100 * size}/s", "from": "all", "start": "3s", "stop": "7s", "clients": 0}]})

ROWS = [
    Row("submit, puts", "300,000 keys", fill, ("etcd", fill_etcd)),
    Row("node, restart", "that store", restart, on_etcd()),
    Row("backup", "that store", backup,
        on_etcd(lambda desk, _, etcd: desk.run("etcdctl", "--endpoints", etcd.address, "snapshot", "save", "out"))),
    Row("restore", "that backup", restore),
    Row("tail", "300,000 events",
        on_member(lambda desk, size, member: desk.call("tail", "--to", member.address, "--count", keys(size)))),
    Row("HTTP /tail", "the same", on_member(lambda _, size, member: member.follow_feed(keys(size)))),
    Row("HTTP /metrics", "500 times", over_http("/metrics")),
    Row("HTTP /status.json", "500 times", over_http("/status.json")),
    Row("KV_PUT", "2,000 in turn", in_turn(lambda i: {"type": "KV_PUT"} | pair(i)), etcd_in_turn("put", pair)),
    Row("KV_GET", "2,000 in turn", in_turn(lambda i: {"type": "KV_GET"} | key_of(i)), etcd_in_turn("range", key_of)),
    Row("kv put", "50 commands", on_member(single_commands)),
    Row("node, join", "300,000 keys", join),
    Row("node --record", "300,000 keys", record),
    Row("replay --node-only", "that recording", command("replay", recording, "--node-only")),
    Row("replay", "that recording", command("replay", recording, codes=(0, 1))),
    Row("live", "4,000 events", command("live", LIVE)),
]
