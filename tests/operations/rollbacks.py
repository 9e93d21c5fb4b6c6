"""A disk that goes back in time while no running member can notice it."""
import json

from disks import snapshot
from lab import ALL, shell, until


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
    lab.stop(3)
    shell("rm -r n3")
    lab.start(3)
    until(lambda: lab.is_healthy(3) and lab.events(3).get(seq) == "other")
