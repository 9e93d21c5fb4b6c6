"""Events that wait at a member which is cut off, or has just started."""
import json
import signal
import socket
import subprocess

from links import firewall, found_on_machines
from support.lab import ALL, until


def send(lab, i, *requests):
    """Returns the answers, as they come."""
    line = socket.create_connection((lab.host(i), 7000 + i), 60)
    line.sendall("".join(json.dumps({"type": "SUBMIT_EVENT"} | one) + "\n" for one in requests).encode())
    return map(json.loads, line.makefile())


def numbered(client, payload, kind="message"):
    return {"client": client, "number": 1, "event": {"type": kind, "payload": payload}}


def other_clients(lab, i):
    """More than the group remembers."""
    for batch in range(12):
        answers = send(lab, i, *(numbered(f"job{batch}-{n}", "job") for n in range(100)))
        assert all(next(answers)["type"] == "ACK" for _ in range(100))


def case_an_old_copy_undoes_no_write(lab):
    lab.configure("group: {snapshot_every: 50}")
    found_on_machines(lab)
    assert lab.kv(1, "put owner nobody")[0] == 0
    firewall("add", 1)
    first = numbered("first", "owner alice", "kv.put")
    dated = numbered("dated", "owner carol", "kv.put") | {"since": lab.status(2)["delivered"]}
    stranded = send(lab, 1, first, dated)
    assert [next(send(lab, 2, copy))["type"] for copy in (first, dated)] == ["ACK"] * 2
    assert lab.kv(2, "put owner bob")[0] == 0
    other_clients(lab, 2)
    assert next(send(lab, 2, dated))["uncertain"]

    until(lambda: lab.status(1)["leader"] is None)
    done = lab.call(f"submit --timeout 100s --to {','.join(map(lab.at, ALL))}", "passes n1 over\n")
    assert done.returncode == 0 and "submitted again" not in done.stderr, done

    firewall("del", 1)
    answers = [next(stranded), next(stranded)]
    assert [one["type"] for one in answers] == ["REJECT"] * 2 and answers[1].get("uncertain"), answers
    assert lab.kv(1, "get owner") == (0, "bob\n")


def case_a_retry_undoes_no_write(lab):
    """However many clients came between, also after a restart, and at a member that has got a snapshot."""
    def retry(i):
        done = lab.call(f"submit --client import --type kv.put --to {lab.at(i)}", "price 10\n")
        assert done.returncode == 0, done
        return done.stdout, next(send(lab, i, numbered("raw", "price 15", "kv.put"))).get("reason", "")

    lab.configure("group: {snapshot_every: 50}")
    lab.found(1)
    assert not any("before" in one for one in retry(1)) and lab.kv(1, "put price 20")[0] == 0
    other_clients(lab, 1)
    assert all("submitted" in one and "before" in one for one in retry(1))
    lab.stop(1)
    lab.start(1, 2)
    lab.voters_are(1, 2)
    lab.remove(1, 2)
    assert all("submitted" in one and "before" in one for one in retry(2))
    assert lab.kv(2, "get price") == (0, "20\n")


def case_an_import_is_resumed(lab):
    """With its replies, and when the group has forgotten them. No other input passes under its name."""
    def submit(lines):
        return lab.call(f"submit --client import --chain --to {lab.at(1)}", "".join(f"{one}\n" for one in lines))

    lab.found(1)
    assert submit("abc").returncode == submit("abcd").returncode == 0
    assert submit("axcdyz").returncode == 1
    other_clients(lab, 1)
    assert lab.status(1)["client_names"] == 1201
    for other in "axcd", "abc", "axcdyz":
        done = submit(other)
        assert done.returncode == 1 and "the last of which is line 4" in done.stderr, done
    done = submit("abcde")
    assert done.returncode == 0 and done.stdout.count("submitted before") == 4, done
    assert [one for one in lab.events(1).values() if one != "job"] == list("abcde")


def case_a_hold_outlasts_the_wait_for_missing_voters(lab):
    lab.found()
    lab.put(1, "first")
    lab.stop(1)
    cause = next(send(lab, 2, {"event": {"payload": "cause"}}))["event"]
    lab.stop(2, 3)
    lab.start(1, 2)
    until(lambda: lab.status(1).get("not_ready", "").startswith("waits"))
    assert next(send(lab, 1, {"event": {"payload": "effect", "depends_on": [cause]}}))["type"] == "ACK"


def case_submit_with_an_old_position(lab):
    """It was suspended meanwhile. Its line is rejected as uncertain, but has no other copy, so it is sent again."""
    lab.configure("group: {snapshot_every: 50}")
    lab.found(1)
    client = subprocess.Popen([lab.program, "submit", "--to", lab.at(1)], text=True, stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE)
    lab.children.append(client)
    print("before", file=client.stdin, flush=True)
    client.stdout.readline()
    client.send_signal(signal.SIGSTOP)
    other_clients(lab, 1)
    print("after", file=client.stdin, flush=True)
    client.send_signal(signal.SIGCONT)
    client.communicate(timeout=60)
    assert client.returncode == 0 and list(lab.events(1).values()).count("after") == 1


def case_requests_wait_at_the_start(lab):
    lab.configure("group: {snapshot_every: 50}\ntiming: {hold_timeout: 60s}")
    lab.found()
    lab.group_id()
    lab.stop(1)
    other_clients(lab, 2)
    lab.stop(2, 3)
    lab.start(1)
    until(lambda: "role" in lab.status(1))
    waiting = [send(lab, 1, request, {"type": "STATUS"})
               for request in ({"event": {"type": "kv.put", "payload": "colour red"}}, numbered("new", "hello"))]
    assert [next(answers)["type"] for answers in waiting] == ["STATUS"] * 2
    lab.start(2, 3)
    assert [next(answers)["type"] for answers in waiting] == ["ACK"] * 2
    assert lab.kv(2, "get colour") == (0, "red\n")
