"""Large values, large states and their limits."""
import json
import os
import socket
import subprocess
import time

from links import limit_bandwidth, make_machines
from support.lab import ALL, Load, shell, until


def results(lab, i, verb, lines):
    done = lab.call(f"submit --type kv.{verb} --to {lab.at(i)}", "".join(line + "\n" for line in lines))
    assert done.returncode == 0, done.stderr
    return [line.split("  ")[2].strip('"') for line in done.stdout.splitlines()]


def fill(lab, i, count, size):
    values = {f"k{n}": str(n).ljust(size, "v") for n in range(count)}
    results(lab, i, "put", map(" ".join, values.items()))
    return values


def holds(lab, i, values):
    return results(lab, i, "get", values) == ["ok " + value for value in values.values()]


def case_log_is_bounded_in_bytes(lab):
    lab.found(1, "--history 0")
    results(lab, 1, "put", ["config " + "v" * 500_000] * 140)
    log = lab.status(1)["log"]
    assert log["last"] - log["first"] < 90
    lab.stop(1)
    lab.start(1, 2)  # it still knows all members, or it would admit none
    lab.voters_are(1, 2)


def case_space_is_given_back(lab):
    lab.configure("group: {snapshot_every: 20}")
    lab.found(1, "--history 0")
    values = fill(lab, 1, 100, 200_000)
    until(lambda: os.path.getsize("n1/store.db") > 15e6)
    assert set(results(lab, 1, "delete", values)) == {"ok"}
    until(lambda: lab.put(1, "small") and os.path.getsize("n1/store.db") < 6e6)


def case_quota(lab):
    lab.found(1, "--quota 2")
    done = lab.call(f"submit --type kv.put --to {lab.at(1)}", "".join(f"k{n} {'v' * 100_000}\n" for n in range(30)))
    assert (done.returncode, done.stdout.count('"ok"'), done.stderr.count("its quota")) == (1, 20, 10), done.stderr
    lab.stop(1)
    lab.start(1, flags="--quota 1")
    assert lab.kv(1, "get k19") == (0, "v" * 100_000 + "\n")
    assert lab.status(1)["store"] == {"keys": 20, "bytes": 2_000_050, "quota_bytes": 1 << 20}
    assert [lab.kv(1, words)[0] for words in ("put new x", "put k0 less", "delete k0", "delete k0")] == [2, 0, 0, 1]
    results(lab, 1, "delete", [f"k{n}" for n in range(10)])
    assert lab.kv(1, "put new x")[0] == 0


def case_import_is_repeated_after_the_quota(lab):
    def run_import(flags):
        return lab.call(f"submit --type kv.put {flags} --to {lab.at(1)}", f"a {large}\nb {large}\nb last\n")

    large = "v" * 700_000
    lab.found(1, "--quota 1")
    done = run_import("--client import")
    assert done.returncode == 1 and "not submitted: all from line 2 on" in done.stderr, done.stderr
    assert lab.kv(1, "get b")[0] == 1
    assert run_import("").stdout.count('"ok"') == 2  # without a name, the small line goes on
    with socket.create_connection(("127.0.0.1", 7001), 30) as link, link.makefile("rw") as stream:
        def put(number, value):
            print(json.dumps({"type": "KV_PUT", "key": "c", "value": value, "client": "c", "number": number}),
                  file=stream, flush=True)
            return json.loads(stream.readline())["type"]

        assert [put(1, large), put(2, "x"), put(1, "smaller"), put(2, "x")] == ["REJECT", "REJECT", "ACK", "ACK"]
    lab.stop(1)
    lab.start(1, flags="--quota 9")
    done = run_import("--client import")
    assert (done.returncode, done.stdout.count('"ok"')) == (0, 3), done.stderr
    assert lab.kv(1, "get b") == (0, "last\n")


def case_quota_right_after_a_start(lab):
    lab.found(1, "--quota 1")
    fill(lab, 1, 10, 100_000)
    lab.stop(1)
    lab.start(1, flags="--quota 1")
    done = lab.call(f"submit --type kv.put --to {lab.at(1)}", f"new {'v' * 100_000}\n")
    assert done.returncode == 1 and "its quota" in done.stderr, done.stderr


def case_value_from_stdin(lab):
    def kv(words, value=b""):
        return subprocess.run([lab.program, "kv", "--to", lab.at(1), *words.split()], input=value, capture_output=True)

    lab.found(1)
    for value in b"", b"line\r\n", bytes(range(256)) * 4_000:
        assert kv("put file --stdin", value).returncode == 0
        assert kv("get file --raw").stdout == value
    assert kv("put file --stdin", bytes(2 << 20)).returncode == 2
    assert subprocess.run(f"'{lab.program}' kv put file --stdin --to {lab.at(1)} <&-", shell=True).returncode == 2


def case_all_results_arrive(lab):
    lab.found(1)
    values = fill(lab, 1, 1, 100_000)
    assert results(lab, 1, "get", ["k0"] * 500) == ["ok " + values["k0"]] * 500


def case_results_wait_for_a_slow_reader(lab):
    lab.found(1)
    fill(lab, 1, 1, 900_000)
    words = [lab.program, "submit", "--type", "kv.get", "--timeout", "5s", "--to", lab.at(1)]
    with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as client:
        client.stdin.write(b"k0\n" * 40)
        client.stdin.close()
        time.sleep(8)
        assert client.stdout.read().count(b"ok 0v") == 40
    assert client.returncode == 0


def case_each_node_is_asked_once(lab):
    lab.configure("group: {snapshot_every: 100}")
    lab.found(1, "--history 0")
    command = f"submit --client import --to {lab.at(1)}"
    assert lab.call(command, "line\n" * 50).returncode == 0
    until(lambda: lab.submit(1, 100) or lab.status(1)["log"]["first"] > 60)
    before = lab.status(1)["commit"]
    assert lab.call(command, "line\n" * 50).returncode == 1
    assert lab.status(1)["commit"] - before <= 50


def case_newcomer_on_a_thin_link(lab):
    """Its transfer outlasts many snapshots, and one event of the history takes three seconds."""
    make_machines(lab)
    lab.configure("group: {snapshot_every: 50}")
    lab.found(1)
    values = fill(lab, 1, 1, 800_000)
    limit_bandwidth(2, 2)
    with Load(lab, 1, rate=50):
        until(lambda: lab.status(1)["log"]["first"] > 10)
        lab.start(2)
        until(lambda: lab.is_healthy(2))
        assert "n2" in lab.status(1)["voter_names"]
    assert holds(lab, 2, values)
    until(lambda: lab.status(2)["history_complete"])


def leave_behind(lab, count, mbit):
    """n1 is down, has a thin link, and lacks so many values of 10 kB. Returns the end of the others' log."""
    make_machines(lab)
    lab.found()
    lab.stop(1)
    fill(lab, 3, count, 10_000)
    limit_bandwidth(1, mbit)
    return lab.status(3)["commit"]


def case_remove_names_the_member_that_lags(lab):
    leave_behind(lab, 900, 1)
    lab.start(1)
    until(lambda: lab.status(1).get("leader"))
    done = lab.call(f"remove n2 --key key --to {lab.at(3)}")
    assert done.returncode == 1 and "n1 is still catching up, and lacks" in done.stderr, done
    assert lab.offer(3, "still served")


def case_long_catch_up_with_loss(lab):
    """Prints how much real TCP carries, beside the backlog."""
    end = leave_behind(lab, 200, 0.5)
    shell("nft 'add table inet lossy; add chain inet lossy routed { type filter hook forward priority 0; }; "
          "add rule inet lossy routed numgen random mod 100 < 1 drop'")
    shell(" ".join(lab.prefixes[3]) + " ip link set eth gso_max_segs 1")  # so that single packets are lost

    def sent():
        return json.loads(subprocess.check_output("tc -s -j qdisc show dev to1".split()))[0]["bytes"]

    before, begin = sent(), time.monotonic()
    lab.start(1)
    until(lambda: lab.status(1).get("delivered", 0) >= end, 300)
    print(f"  2 MB in {time.monotonic() - begin:.0f} s; the link has carried {(sent() - before) / 2e6:.2f} times that")


def case_long_large_state(lab):
    lab.found()
    epoch = lab.status(3)["epoch"]
    fill(lab, 3, 20_000, 9_998)
    with Load(lab, 1, rate=1_000):
        fill(lab, 3, 20_000, 9_999)  # small events alone cause no snapshot of so large a state
        values = fill(lab, 3, 20_000, 10_000)
        until(lambda: all(lab.status(i)["log"]["first"] > 50_000 for i in ALL), 120)
        lab.start(4)
        lab.voters_are(1, 2, 3, 4)
        assert lab.call(f"backup --to {lab.at(1)} -o backup").returncode == 0
    assert [lab.status(i)["epoch"] for i in ALL] == [epoch] * 3
    lab.stop(1, 2, 3, 4)
    lab.start(2, 3, 4)
    assert holds(lab, 4, values) and holds(lab, 2, values)
    assert lab.call("restore backup --data n7").returncode == 0
    lab.start(7, seeds=[])
    assert holds(lab, 7, values)
