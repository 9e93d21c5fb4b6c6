"""Ordinary surroundings of a group: a terminal that closes, a balancer, too little memory, an interrupted restore."""
import json
import signal
import subprocess
import time

from links import make_machines
from support.lab import ALL, Load, shell, text, until


def case_nohup(lab):
    lab.prefixes[1] = ["nohup"]
    lab.found(2)
    for i in 1, 2:
        lab.nodes[i].send_signal(signal.SIGHUP)
    assert lab.nodes[2].wait(30) == 0
    assert lab.running_status(1) and "stopping" not in lab.log(1)


def case_out_of_memory(lab):
    lab.prefixes[1] = ["prlimit", "--data=100000000"]
    if subprocess.run([*lab.prefixes[1], lab.program, "--version"], capture_output=True).returncode:
        return print("  a sanitizer needs more than that for itself")
    lab.found(1)
    lines = f"seq -f 'k%.0f {'v' * 100_000}' 1500"
    lab.spawn(["sh", "-c", f"{lines} | {lab.program} submit --type kv.put --to {lab.at(1)}"], "submit.log")
    assert lab.nodes[1].wait(60) == 1
    assert all(words in lab.last_words(1) for words in ("out of memory", "MiB that it holds", "--quota of 1024"))


def case_restore_after_an_interruption(lab):
    lab.found(1)
    assert lab.kv(1, "put colour purple")[0] == 0
    lab.stop(1)
    shell("mkdir -p n7/restore.tmp && cp n1/store.db n7/restore.tmp && touch n7/restore.backup.part12")
    lab.start(7, flags="--expect 1", seeds=[])
    lab.ends(7, "has not finished")
    assert lab.call("restore n1 --data n7").returncode == 0
    lab.start(7, seeds=[])
    assert lab.kv(7, "get colour") == (0, "purple\n")


def case_addresses_that_never_answer(lab):
    """As behind a balancer, only one address is reachable. `submit` returns to it without a wait at each other one."""
    members = range(1, 8)
    make_machines(lab, members)
    lab.start(*members, flags="--expect 7")
    until(lambda: lab.is_healthy(1))
    for i in members[1:]:
        shell(f"ip route add {lab.host(i)} via 10.0.1.99 table 7")
        shell(f"ip rule add iif lo to {lab.host(i)} table 7")
    shell("ip neighbour add 10.0.1.99 lladdr 02:00:00:00:00:99 dev to1")
    with Load(lab, 1, 50) as load:
        lab.stop(1)
        lab.start(1)
        until(lambda: lab.is_healthy(1))
        before = len(load.acknowledged())
        until(lambda: len(load.acknowledged()) > before, 6, "less than half of 2 s for each of the six")


def case_tail_ends_without_a_removed_member(lab):
    lab.configure("group: {snapshot_every: 20}\nhistory: 0")
    lab.found()
    for _ in range(4):
        lab.submit(1, 20)
    lab.stop(3)
    reader = lab.spawn([lab.program, "tail", "--from", "1", "--to", ",".join(map(lab.at, ALL))], "tail.log")
    until(lambda: "cannot be reached" in text("tail.log"))
    time.sleep(1)
    assert reader.poll() is None  # n3 may have the event
    lab.remove(3, 1)
    assert reader.wait(30) == 1 and "no node has event 1" in text("tail.log")


def case_tail_begins_at_the_oldest_event_of_any_member(lab):
    lab.configure("group: {snapshot_every: 20}")
    lab.start(1, 3, flags="--expect 3 --history 0")
    lab.start(2, flags="--expect 3")
    until(lambda: lab.leader() == "n3")
    for _ in range(5):
        lab.submit(2, 20)
    lab.put(1, "last")  # n2 and n3 are a quorum, so n1 may have lagged
    done = lab.call(f"tail --to {lab.at(1)} --count 1")
    assert (json.loads(done.stdout)["seq"], done.stderr) == (1, ""), done
    lab.stop(2)
    done = lab.call(f"tail --to {lab.at(1)} --count 1")
    assert f"begins at event {json.loads(done.stdout)['seq']}:" in done.stderr, done


def case_status_counts_the_voters_that_may_fail(lab):
    lab.found()
    assert "1 more voter may fail" in lab.call(f"status {lab.at(1)}").stdout
    lab.stop(3)
    lab.start(4)
    until(lambda: len(lab.status(1)["voters"]) == 4)
    table = lab.call(f"status {lab.at(1)}").stdout
    assert "stops if one more voter fails" in table and "bellwether remove n3" in table, table
    lab.remove(3, 1)
    until(lambda: json.loads(lab.call(f"status --json {lab.at(1)}").stdout)["may_fail"] == 1)
