"""A disk that goes back in time while no running member can notice it."""
import json

from disks import snapshot
from support.lab import ALL, shell, until


def lose_a_write(lab, at=3):
    """Only n3 has it. n1 and n2 start again, and neither can know of it."""
    lab.found()
    assert lab.kv(3, "put balance old")[0] == 0
    until(lambda: lab.status(1)["commit"] == lab.status(2)["commit"] == lab.status(3)["commit"])
    lab.stop(2)
    snapshot(lab, 1)
    assert lab.kv(at, "put balance precious")[0] == 0
    end = lab.status(at)["commit"]
    until(lambda: lab.ask(3, {"type": "TAIL", "from": end})["events"])
    lab.stop(1, 3)
    shell("rm -r n1 && mv snapshot1 n1")
    lab.start(1, flags="--moved")
    lab.start(2)


def reason(lab, i):
    code, answer = lab.get(i, "/health")
    assert code == 503
    return answer["reason"]


def case_a_late_member_brings_the_write(lab):
    lose_a_write(lab)
    until(lambda: "waits up to 10s for n3" in lab.status(2).get("not_ready", ""))
    assert "waits up to 10s for n3" in reason(lab, 2)
    assert "remove n3" not in lab.call(f"status {lab.at(2)}").stdout
    lab.start(3)
    assert lab.kv(2, "get balance") == (0, "precious\n")


def case_no_wait_beside_a_running_member(lab):
    lab.found()
    lab.stop(1, 3)
    lab.start(1)
    lab.put(1, "served")
    assert "waits for the missing" not in lab.log(1) and lab.status(1)["epoch"] < 100


def keeps_the_last_copy(lab):
    for _ in range(2):  # also after a restart
        lab.start(3)
        until(lambda: lab.status(3).get("diverged"))
        assert all(words in reason(lab, 3) for words in ("the others have lost", "`restore`"))
        lab.stop(3)
    lab.start(3)
    until(lambda: lab.status(3).get("diverged"))
    done = lab.call(f"status {lab.at(3)}")
    assert done.returncode == 1 and "n3: has delivered" in done.stdout, done
    until(lambda: "precious" in json.dumps(lab.ask(3, {"type": "TAIL", "from": lab.status(3)["delivered"]})))
    assert "have lost" in lab.ask(3, {"type": "SUBMIT_EVENT", "event": {"payload": "x"}})["reason"]
    assert lab.kv(3, "get balance --timeout 30s") == (0, "old\n")  # another member answers
    lab.stop(*ALL)
    assert lab.call("restore n3 --data n4").returncode == 0
    lab.start(4, seeds=[])
    assert lab.kv(4, "get balance") == (0, "precious\n")


def case_the_last_copy_is_kept(lab):
    lose_a_write(lab)
    lab.put(2, "other")
    keeps_the_last_copy(lab)


def case_no_snapshot_replaces_the_last_copy(lab):
    """The write was accepted by n1, which then gives its number to another event."""
    lab.configure("group: {snapshot_every: 20}")
    lose_a_write(lab, at=1)
    lab.put(1, "other")
    for _ in range(5):
        lab.submit(2, 20)
    until(lambda: lab.status(2)["log"]["first"] > 20)
    keeps_the_last_copy(lab)


def case_an_empty_directory_ends_the_divergence(lab):
    lose_a_write(lab)
    seq = lab.put(2, "other")
    lab.start(3)
    until(lambda: lab.status(3).get("diverged"))
    until(lambda: lab.is_healthy(1) and lab.is_healthy(2))
    done = lab.call(f"remove n3 --to {lab.at(1)}")
    assert done.returncode == 1 and "which the others have lost" in done.stderr, done
    lab.stop(3)
    shell("rm -r n3")
    lab.start(3)
    until(lambda: lab.is_healthy(3) and lab.events(3).get(seq) == "other")


def case_a_reader_of_lost_events_is_told(lab):
    lose_a_write(lab)
    lab.submit(2, 10)
    lab.start(3)
    until(lambda: lab.status(3).get("diverged"))
    until(lambda: "precious" in json.dumps(lab.ask(3, {"type": "TAIL", "from": 1})))
    done = lab.call(f"tail --to {lab.at(3)} --cursor cursor --count {lab.status(3)['delivered']}")
    assert done.returncode == 0, done
    done = lab.call(f"tail --to {lab.at(1)} --cursor cursor")
    assert done.returncode == 1 and "of another history" in done.stderr, done


def case_the_others_stay_healthy_beside_a_longer_lost_log(lab):
    lab.found()
    lab.stop(1)
    snapshot(lab, 2)
    lab.submit(3, 50)
    lab.stop(2, 3)
    shell("rm -r n2 && mv snapshot2 n2")
    lab.start(2, flags="--moved")
    lab.start(1)
    lab.put(1, "other")
    lab.start(3)
    until(lambda: lab.status(3).get("diverged") and lab.status(3)["commit"] > 50)
    since = lab.status(1)["uptime_ms"]
    until(lambda: lab.status(1)["uptime_ms"] > since + 8000)  # longer than its patience
    until(lambda: lab.is_healthy(1) and lab.is_healthy(2))


def roll_back_a_majority(lab):
    """n3 has seen later states of both, so it will notice it."""
    lab.found()
    for i in 1, 2:
        snapshot(lab, i)
    seq = [lab.put(i, "precious") for i in (1, 2)][-1]
    until(lambda: seq in lab.events(3))
    lab.stop(*ALL)
    shell("rm -r n1 n2 && mv snapshot1 n1 && mv snapshot2 n2")
    lab.start(1, 2, flags="--moved")


def case_a_late_witness_costs_no_newer_events(lab):
    roll_back_a_majority(lab)
    seq = lab.put(1, "newer")
    until(lambda: seq in lab.events(2))
    for _ in range(2):
        lab.start(3)
        until(lambda: lab.status(3).get("diverged"))
        assert "stops if one more voter fails" in lab.call(f"status {lab.at(1)}").stdout
        lab.put(2, "still served")
        lab.stop(3)
    assert all(lab.events(i)[seq] == "newer" and "gone back" not in lab.log(i) for i in (1, 2))


def case_status_says_that_old_disks_halt_the_group(lab):
    roll_back_a_majority(lab)
    lab.start(3)
    until(lambda: "the group has halted" in lab.call(f"status {lab.at(3)}").stdout)
    assert "recovers its state" in reason(lab, 1)
    until(lambda: "`restore`" in reason(lab, 3))
    lab.stop(*ALL)
    assert lab.call("restore n3 --data n4").returncode == 0
    lab.start(4, seeds=[])
    until(lambda: "precious" in lab.events(4).values())
