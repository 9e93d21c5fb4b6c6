"""No step that the product calls safe loses an event of the history."""
import json
import re
import urllib.request

from links import limit_bandwidth, make_machines
from support.lab import ALL, shell, text, until

COUNT = 3000  # of a kilobyte each, which take seconds on a thin link


def found_with_history(lab, size, machines=ALL, flags=""):
    lab.configure("group: {snapshot_every: 100}")
    make_machines(lab, machines)
    lab.found(size, flags)
    lab.submit(1, COUNT, "x" * 1000)
    for i in machines:
        limit_bandwidth(i, 6)


def has_all(lab, i):
    limit_bandwidth(i, 10_000)
    return len(lab.events(i)) == COUNT


def missing_events(lab, i):
    metrics = lab.get(i, "/metrics", bytes.decode)[1]
    return int(re.search(r"(?m)^bellwether_history_missing_events\S* (\d+)", metrics)[1])


def is_copying(lab, i):
    status = lab.status(i)
    return status.get("history_copying") and "not_ready" not in status


def case_disks_in_turn(lab):
    found_with_history(lab, 3)
    for i in ALL:
        lab.stop(i, gently=True)
        shell(f"rm -r n{i}")
        lab.start(i)
        until(lambda i=i: is_copying(lab, i))
        code, health = lab.get(i, "/health")
        assert code == 503 and "copies the history" in health["reason"] and missing_events(lab, i) > 0
        until(lambda i=i: lab.is_healthy(i))
        assert missing_events(lab, i) == 0
    assert all(has_all(lab, i) for i in ALL)


def case_remove_waits_for_the_history(lab):
    found_with_history(lab, 1, (1, 2))
    lab.start(2, seeds=[1])
    until(lambda: is_copying(lab, 2))
    done = lab.call(f"remove n1 --key key --to {lab.at(2)}")
    assert done.returncode == 0 and "n2 has yet to copy the history" in done.stderr, done
    lab.nodes[1].wait(30)
    assert has_all(lab, 2)


def case_two_removals_do_not_rely_on_each_other(lab):
    found_with_history(lab, 2)
    lab.start(3)
    until(lambda: is_copying(lab, 3))
    removals = [lab.spawn([lab.program, "remove", f"n{i}", "--key", "key", "--to", lab.at(i)], f"remove{i}.log")
                for i in (1, 2)]
    assert [one.wait(90) for one in removals] == [0, 0]
    assert lab.status(3)["voter_names"] == ["n3"] and has_all(lab, 3)


def case_a_member_falls_silent_while_remove_waits(lab):
    found_with_history(lab, 1)
    for i in 2, 3:
        limit_bandwidth(i, 2)
    lab.start(2, 3)
    until(lambda: is_copying(lab, 2) and is_copying(lab, 3))
    removal = lab.spawn([lab.program, "remove", "n1", "--key", "key", "--to", lab.at(2)], "remove.log")
    until(lambda: "has yet to copy" in text("remove.log"))
    lab.stop(1)
    assert removal.wait(60) == 1
    assert "n1 is not removed" in text("remove.log") and "run this again" in text("remove.log")
    assert "n1" in lab.status(2)["voters"]
    lab.remove(1, 2)


def case_a_dead_member_holds_nothing_up(lab):
    """It had the only copy. Its successors are healthy without those events, and say that they lack them."""
    found_with_history(lab, 1)
    lab.start(2, 3)
    until(lambda: is_copying(lab, 2) and is_copying(lab, 3))
    lab.stop(1)
    until(lambda: lab.is_healthy(2) and lab.is_healthy(3))
    assert not lab.status(2)["history_complete"]
    done = lab.call(f"remove n1 --key key --to {lab.at(2)}")
    assert done.returncode == 0 and "the others lack the history" in done.stderr, done
    until(lambda: lab.status(2)["history_complete"])
    assert missing_events(lab, 2) > 0
    lab.remove(3, 2)
    lab.start(1)
    lab.nodes[1].wait(40)  # it learns of its removal
    lab.start(1)
    until(lambda: missing_events(lab, 2) == 0)


def case_a_full_history_holds_nothing_up(lab):
    """Its files are large, so it is not always near its limit. The newcomer keeps less than the member that leaves."""
    lab.configure("group: {snapshot_every: 2}")
    lab.found(1, "--history 4")
    for _ in range(10):
        lab.put(1, "x" * 700_000)
    lab.start(2, flags="--history 2")
    until(lambda: lab.is_healthy(2))
    for _ in range(10):
        lab.put(2, "x" * 700_000)
        assert not lab.status(1)["history_copying"] and not lab.status(2)["history_copying"]
    done = lab.call(f"remove n1 --to {lab.at(2)}")
    assert done.returncode == 0 and "beyond the --history of the others" in done.stderr, done


def case_readers_at_a_member_that_copies(lab):
    """None of them begins at the oldest event that it has so far."""
    found_with_history(lab, 1, (1, 2))
    limit_bandwidth(2, 3)
    lab.start(2, seeds=[1])
    until(lambda: is_copying(lab, 2))
    assert lab.ask(2, {"type": "TAIL"})["events"] == []
    assert lab.ask(2, {"type": "TAIL", "from": COUNT - 300})["copying"]
    feed = urllib.request.urlopen(f"http://{lab.host(2)}:{lab.http(2)}/tail", timeout=60)
    done = lab.call(f"backup --to {lab.at(2)} -o backup")
    assert done.returncode == 0 and "from n1" in done.stdout and "cannot read" not in done.stdout, done
    done = lab.call(f"tail --to {lab.at(2)} --count {COUNT}")
    assert [json.loads(one)["seq"] for one in done.stdout.splitlines()] == list(range(1, COUNT + 1))
    assert next(one for one in feed if one.startswith(b"id:")).startswith(b"id: 1@")


def case_events_come_by_way_of_a_third_member(lab):
    """n3 never reaches n1, the only one that has them, and first asks n2 before that has copied them."""
    found_with_history(lab, 1)
    limit_bandwidth(2, 2)
    lab.start(2, 3)
    until(lambda: is_copying(lab, 2) and is_copying(lab, 3))
    for source, target in (1, 3), (3, 1):
        shell(f"ip rule add iif to{source} to {lab.host(target)} blackhole")
    until(lambda: lab.is_healthy(2))
    until(lambda: missing_events(lab, 3) == 0)
    assert has_all(lab, 3)
