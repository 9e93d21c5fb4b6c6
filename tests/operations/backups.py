"""`backup` and `restore`."""
import itertools
import json
import os
import pathlib
import socketserver
import threading

from support.lab import ALL, Load, begin_call, files, shell, text, unpack, until


def succeeds(lab, words):
    done = lab.call(words)
    assert done.returncode == 0, done.stderr
    return done.stdout


def case_backup_under_load(lab, flags=""):
    lab.configure("group: {snapshot_every: 500}")
    lab.flags += flags.split()
    lab.found()
    clients = begin_call(1, 2)
    assert lab.kv(1, "put colour purple")[0] == 0
    with Load(lab, 2, rate=5000) as load:
        until(lambda: len(load.acknowledged()) > 5000)
        before = load.acknowledged()
        succeeds(lab, f"backup --to {lab.at(1)} -o backup")
    assert os.stat("backup").st_mode & 0o077 == 0
    assert lab.kv(1, "put colour later")[0] == 0
    assert "May be lost" in succeeds(lab, "restore backup --data n7")
    lab.start(7, 8, 9, seeds=[7])
    lab.voters_are(7, 8, 9)
    old_order = succeeds(lab, f"tail --to {lab.at(1)} --count {max(before)}")
    for i in 7, 8, 9:
        until(lambda i=i: lab.status(i)["history_complete"])
        assert before.items() <= lab.events(i).items()
        assert succeeds(lab, f"tail --to {lab.at(i)} --count {max(before)}") == old_order
        assert lab.kv(i, "get colour") == (0, "purple\n")
        assert lab.status(i)["dispatch"] == lab.status(1)["dispatch"] and clients
        assert lab.status(i)["group_id"] != lab.group_id()
    lab.stop(7)
    lab.start(7, seeds=[])
    assert lab.put(7, "after a restart") in lab.events(7)
    assert lab.kv(3, "get colour") == (0, "later\n")


def case_backup_of_volatile_group(lab):
    case_backup_under_load(lab, "--storage volatile")


def case_backup_from_a_member_that_lags(lab):
    lab.found()
    lab.stop(1)
    lab.submit(2, 30_000)
    lab.start(1)
    succeeds(lab, f"backup --to {lab.at(1)} -o backup")
    succeeds(lab, "restore backup --data n7")
    lab.start(7, seeds=[])
    until(lambda: len(lab.events(7)) == 30_000)


def case_backup_of_large_events(lab):
    """Each backup finds them elsewhere: in the log, between two snapshots, in the history."""
    lab.configure("group: {snapshot_every: 8}")
    lab.found(1)
    for size in 70_000, 0, 65_480, 65_536, 1 << 20, 1 << 20, 66_000:
        lab.put(1, "v" * size)
        lab.put(1, f"after {size}")
        succeeds(lab, f"backup --to {lab.at(1)} -o backup")
        done = lab.call("restore backup --data n7")
        assert (done.returncode, done.stderr) == (0, "")
        lab.start(7, seeds=[])
        until(lambda: lab.events(7) == lab.events(1))
        lab.stop(7)
        shell("rm -r n7")


def case_backup_must_reach_its_own_event(lab):
    lab.found(1)
    succeeds(lab, f"backup --to {lab.at(1)} -o earlier")
    answers = {"STATUS": lab.status(1), "SUBMIT_EVENT": {"type": "ACK", "seq": lab.put(1, "later")},
               "BACKUP": {"type": "BACKUP_PIECE", "bytes": pathlib.Path("earlier").read_bytes().hex(), "end": True}}

    class TruncatingNode(socketserver.StreamRequestHandler):
        def handle(self):
            for request in map(json.loads, self.rfile):
                self.wfile.write(json.dumps(answers[request["type"]]).encode() + b"\n")

    pathlib.Path("backup").write_text("the last good one")
    with socketserver.TCPServer(("127.0.0.1", 7002), TruncatingNode) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        succeeds(lab, f"backup --to {lab.at(2)},{lab.at(1)} -o from-the-next")
        lab.stop(1)
        done = lab.call(f"backup --to {lab.at(2)} -o backup --timeout 5s")
        shell(f"! {lab.program} backup --to {lab.at(2)} -o - >stream 2>errors")
        server.shutdown()
    assert done.returncode == 1 and "but must reach event" in done.stderr, done
    assert text("backup") == "the last good one"
    assert "but must reach event" in text("errors")
    assert lab.call("restore stream --data n7").returncode == 2


def case_backup_versions(lab):
    lab.found(1)
    assert lab.kv(1, "put lock alice")[0] == lab.kv(1, "delete lock")[0] == 0
    lab.submit(1, 2)
    succeeds(lab, f"backup --to {lab.at(1)} -o backup")
    whole = pathlib.Path("backup").read_bytes()
    assert whole.startswith(b"bellwether-backup 2\n")

    pathlib.Path("newer").write_bytes(whole.replace(b"backup 2", b"backup 3", 1))
    assert "a newer bellwether" in lab.call("restore newer --data n7").stderr
    pathlib.Path("older").write_bytes(whole.replace(b"backup 2", b"backup 1", 1))
    succeeds(lab, "restore older --data n7")
    assert pathlib.Path("n7/restore.backup").read_bytes() == whole
    os.replace("older", "n7/restore.backup")  # as a release has left it
    lab.start(7, seeds=[])
    assert lab.kv(7, "get lock")[0] == 1 and lab.status(7)["delivered"] > 5


def case_majority_lost(lab):
    lab.found()
    for i in ALL:
        lab.submit(i, 3, f"old{i}.")
    lab.put(1, "precious")
    before = lab.events(1)
    lab.stop(2, 3)
    failed = lab.call(f"backup --to {lab.at(1)} -o backup --timeout 2s")
    assert failed.returncode == 1 and "`restore` from its folder" in failed.stderr and not os.path.exists("backup")
    assert "in use" in lab.call("restore n1 --data new").stderr and not os.path.exists("new")
    lab.stop(1)
    shell("mv n1 survivor")
    untouched = files("survivor")
    assert "May be lost" in succeeds(lab, "restore survivor --data n1")
    assert files("survivor") == untouched
    # The old majority returns, and expects n1 at this address.
    lab.start(*ALL)
    lab.put(2, "of the old group")
    until(lambda: "another founding" in lab.log(2) and lab.status(1)["uptime_ms"] > 6000)
    assert lab.events(1) == before and lab.status(1)["voters"] == ["n1"]
    lab.stop(2, 3)
    shell("rm -r n2 n3")
    lab.start(2, 3, flags="--expect 3")
    lab.voters_are(*ALL)
    before |= {lab.put(i, f"new{i}"): f"new{i}" for i in ALL}
    until(lambda: all(lab.events(i) == before for i in ALL))
    succeeds(lab, f"backup --to {lab.at(2)} -o backup")
    succeeds(lab, "restore backup --data n7")
    lab.start(7, seeds=[])
    until(lambda: lab.events(7) == before)


def case_restore_refuses(lab):
    lab.configure("group: {snapshot_every: 20}")
    lab.found(1)
    lab.submit(1, 100)
    succeeds(lab, f"backup --to {lab.at(1)} -o backup")
    whole = pathlib.Path("backup").read_bytes()
    shell(f"'{lab.program}' backup --to {lab.at(1)} -o - 2>log | '{lab.program}' restore - --data piped >log")
    assert [lab.call(f"backup --to {lab.at(1)} -o {out}").returncode for out in ("/dev/full", "missing/x")] == [2, 2]
    os.mkdir("empty")
    for damaged in b"", b"text", whole[:-1], whole + b"\n", whole.replace(b"e50", b"e51"):
        pathlib.Path("damaged").write_bytes(damaged)
        for folder in "new/deep/", "empty":
            done = lab.call(f"restore damaged --data {folder}")
            assert done.returncode == 2 and "damaged: is" in done.stderr
        assert not os.path.exists("new") and not os.listdir("empty")
    assert "in use" in lab.call("restore backup --data n1").stderr
    lab.stop(1)
    before = files("n1")
    assert "not empty" in lab.call("restore backup --data n1").stderr and files("n1") == before
    shell("truncate -s 100 n1/store.db*")
    for source in "n1", "empty", "missing":
        assert lab.call(f"restore {source} --data new").returncode == 2 and not os.path.exists("new")
    succeeds(lab, "restore backup --data n2")
    lab.start(2, flags="--dispatch off")
    lab.ends(2, "--dispatch on")
    lab.start(2)
    until(lambda: len(lab.events(2)) == 100)


def case_first_start_killed_at_each_sync(lab):
    lab.configure("group: {snapshot_every: 20}\ntiming: {answer_timeout: 20ms}")
    lab.found(1)
    lab.submit(1, 100)
    succeeds(lab, f"backup --to {lab.at(1)} -o backup")
    for call in "fsync", "fdatasync":
        for nth in itertools.count(1):
            shell("rm -rf n2")
            succeeds(lab, "restore backup --data n2")
            lab.prefixes[2] = ["strace", "-Df", "-o", os.devnull, "-e", f"inject={call}:signal=KILL:when={nth}"]
            lab.start(2, seeds=[])
            until(lambda: lab.nodes[2].poll() or "role" in lab.status(2))
            killed = lab.nodes[2].poll()
            lab.stop(2)
            lab.prefixes = {}
            lab.start(2, seeds=[])
            until(lambda: lab.events(2) == lab.events(1))
            lab.stop(2)
            if not killed:
                break
        assert nth > 1, call


def case_restore_from_folders_of_releases(lab):
    for i, release in enumerate(("b5195b8f", "c8f2b2e2", "54085717", "5d8b98a2", "d8e60bbd", "4b6fe981", "09a3878d"),
                                start=7):
        unpack(release)
        expected = json.loads(text("expected.json"))
        succeeds(lab, f"restore n2 --data n{i}")
        lab.start(i, flags="--config node.yaml", seeds=[])
        lab.put(i, "next")
        events = lab.events(i)
        assert all(events.get(int(seq)) == payload for seq, payload in expected["events"].items())
        assert lab.status(i)["dispatch"] == expected["dispatch"]
        shell("rm -r n1 n2 n3")


def case_backups_of_54085717(lab):
    unpack("54085717")
    succeeds(lab, "restore backup --data n7")
    assert pathlib.Path("n7/restore.backup").read_bytes().startswith(b"bellwether-backup 1\n")
    lab.start(7, flags="--config node.yaml", seeds=[])
    assert lab.kv(7, "get stored") == (0, "in the snapshot\n")
    assert {str(seq): payload for seq, payload in lab.events(7).items()} == json.loads(text("expected.json"))["events"]
    unpack("truncated-backups")
    assert lab.call("restore complete --data complete.d").stderr == ""
    for i, name, warning in (8, "first", "is incomplete"), (9, "second", "may be incomplete"):
        done = lab.call(f"restore {name} --data n{i}")
        assert done.returncode == 0 and warning in done.stderr, done
        lab.start(i, seeds=[])
        until(lambda i=i: list(lab.events(i).values()) == ["Monday"])
