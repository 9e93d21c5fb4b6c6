"""Folders that are copied, restored, replaced, or cannot be used as they are."""
import contextlib
import os
import signal
import socket
import sqlite3
import time

from support.lab import ALL, files, shell, until


def refused(lab, words, flags=""):
    before = files("n1")
    lab.start(1, flags=flags)
    lab.ends(1, words)
    assert files("n1") == before


def one_stopped_node(lab):
    lab.configure("group: {snapshot_every: 10}")
    lab.found(1)
    lab.submit(1, 25)
    lab.stop(1)


def is_whole(lab, flags=""):
    lab.found(1, flags)
    until(lambda: len(lab.events(1)) == 25)


def case_copy_without_moved(lab):
    one_stopped_node(lab)
    shell("cp -a n1 copy && rm -r n1 && mv copy n1")
    refused(lab, "--moved")
    is_whole(lab, "--moved")


def case_permissions(lab):
    one_stopped_node(lab)
    lab.prefixes[1] = ["setpriv", "--bounding-set=-dac_override", "--inh-caps=-all"]
    for name in "", "store.db", "store.db-wal", "store.db-marks", "group.json":
        shell(f"chmod a-w n1/{name}")
        refused(lab, f"n1/{name}: cannot be read and written")
        shell(f"chmod u+w n1/{name}")
    is_whole(lab)


@contextlib.contextmanager
def small_disk():
    """For the folder of n1. Yields a function that fills it."""
    shell("mkdir n1 && mount -t tmpfs -o size=8m none n1")
    try:
        yield lambda: shell("! cat /dev/zero >n1/other 2>/dev/null")
    finally:
        shell("umount -l n1")


def case_full_disk_at_a_start(lab):
    with small_disk() as fill:
        one_stopped_node(lab)
        fill()
        lab.start(1)
        lab.ends(1, "No space left on device")
        shell("rm n1/other")
        is_whole(lab)


def case_full_disk_of_a_volatile_member(lab):
    lab.configure("group: {snapshot_every: 10, storage: volatile}")
    with small_disk() as fill:
        lab.found(1)
        lab.submit(1, 5)
        fill()
        for _ in range(4):
            lab.submit(1, 10)
        assert len(lab.events(1)) == 45
        assert lab.log(1).count("No space left on device") == 1


def case_few_open_files(lab):
    lab.prefixes[1] = ["prlimit", "--nofile=48"]
    lab.found(1)
    lab.submit(1, 60, "v" * 70_000)  # each is a file of the history
    assert len(lab.events(1)) == 60


def delete_at_once(lab, paths):
    """The nodes are paused meanwhile. They could otherwise write into a half-deleted directory, or copy a file back."""
    for node in lab.nodes.values():
        node.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, node.pid, os.WSTOPPED)
    shell(f"rm -r {paths}")
    for node in lab.nodes.values():
        node.send_signal(signal.SIGCONT)


def case_deleted_while_it_runs(lab):
    lab.found(1)
    lab.put(1, "before")
    delete_at_once(lab, "n1")
    assert not lab.offer(1, "after")
    assert lab.nodes[1].wait(30) == 1
    assert "was deleted while the node used it" in lab.log(1)


def case_hole_in_the_history(lab):
    lab.configure("group: {snapshot_every: 10}")
    lab.found(1)
    for n in range(45):
        lab.put(1, f"e{n}")
    assert lab.status(1)["history_gaps"] == []
    lab.stop(1)
    shell("truncate -s 0 n1/history/11-20")
    lab.found(1)
    until(lambda: lab.status(1)["history_gaps"] == [{"first": 11, "last": 20}])
    done = lab.call(f"tail --to {lab.at(1)}")
    assert done.returncode == 1 and "--from 21" in done.stderr and "history_gaps" in done.stderr


def case_history_deleted_while_it_runs(lab):
    lab.configure("group: {snapshot_every: 10}")
    lab.found()
    for n in range(45):
        lab.put(1, f"e{n}")
    before = lab.events(1)
    until(lambda: all(lab.events(i) == before for i in ALL))
    delete_at_once(lab, "n1/history n2/history/11-20")
    until(lambda: "history/1-10" in lab.log(1) and "history/11-20" in lab.log(2))
    until(lambda: all(lab.status(i)["history_complete"] for i in ALL))
    assert all(lab.events(i) == before for i in ALL)
    delete_at_once(lab, "n?/history/1-10")
    until(lambda: lab.call(f"status {lab.at(1)}").stdout.count("lacks the events 1 to 10, and no voter has them") == 3)


def case_restore_without_marks(lab):
    one_stopped_node(lab)
    shell("rm n1/store.db-marks && mv n1 old")
    done = lab.call("restore old --data '\x1b[2J'")
    assert done.returncode == 0 and "no store.db-marks" in done.stderr and "\x1b" not in done.stdout
    shell("mv '\x1b[2J' n1")
    is_whole(lab)


def case_newer_formats(lab):
    def set_version(version):
        with contextlib.closing(sqlite3.connect("n1/store.db")) as store:
            store.execute(f"PRAGMA user_version = {version}")

    one_stopped_node(lab)
    set_version(6)
    refused(lab, "newer bellwether")
    set_version(5)
    shell("""sed -i 's/"version": 4/"version": 5/' n1/group.json*""")
    refused(lab, "newer bellwether; start the node with that one")
    shell("""sed -i 's/"version": 5/"version": 4/' n1/group.json*""")
    is_whole(lab)


def case_changed_settings(lab):
    one_stopped_node(lab)
    refused(lab, "--dispatch on", "--dispatch off")
    refused(lab, "--storage durable", "--storage volatile")
    lab.configure("lights: {intersections: 1}")
    refused(lab, "without `lights`")
    lab.configure("timing: {hold_timeout: 6s}")
    is_whole(lab)


def snapshot(lab, i):
    lab.nodes[i].send_signal(signal.SIGSTOP)
    time.sleep(0.2)
    shell(f"cp -a n{i} snapshot{i}")
    lab.nodes[i].send_signal(signal.SIGCONT)


def survives_the_rollback(lab, victim, holder, seen):
    """Only n2 can notice it, and it lacks an event. With --moved a copy is believed, as the snapshot of a volume is."""
    lab.stop(2)
    seq = lab.put(holder, "precious")
    lab.stop(victim, holder)
    shell(f"rm -r n{victim} && mv snapshot{victim} n{victim}")
    for _ in range(2):  # starts that nobody sees hide nothing
        lab.start(victim, flags="--moved")
        until(lambda: "role" in lab.status(victim))
        lab.stop(victim)
    lab.start(victim, 2)
    until(lambda: lab.status(victim).get("role") == "recovering")
    assert f"n2 has seen {seen}" in lab.log(victim)
    assert not lab.offer(2, "other", 3)
    lab.start(holder)
    until(lambda: all(lab.events(i).get(seq) == "precious" for i in ALL))


def case_rollback_over_a_start(lab):
    lab.found()
    snapshot(lab, 1)
    lab.stop(1)
    lab.start(1)
    until(lambda: lab.status(1).get("leader") and not lab.status(2)["peers"][0]["suspected"])
    survives_the_rollback(lab, 1, 3, "a later start")


def rollback_within_a_run(lab, victim, holder):
    lab.found()
    snapshot(lab, victim)
    lab.submit(2, 5)
    time.sleep(4)  # for heartbeats, and two turns of checks
    survives_the_rollback(lab, victim, holder, "later promises or entries")


def case_rollback_of_a_follower(lab):
    rollback_within_a_run(lab, 1, 3)


def case_rollback_of_the_leader(lab):
    rollback_within_a_run(lab, 3, 1)


def case_restore_of_all(lab):
    lab.found()
    lab.submit(1, 5)
    lab.stop(*ALL)
    shell("tar -cf backup n1 n2 n3")
    lab.found()
    lab.put(1, "after the backup")
    lab.stop(*ALL)
    shell("rm -r n1 n2 n3 && tar -xf backup")
    lab.found(flags="--moved")
    until(lambda: all(len(lab.events(i)) == 5 for i in ALL))
    assert not any("lost its memory" in lab.log(i) for i in ALL)


def case_restore_from_one_folder(lab):
    lab.found()
    seq = lab.put(1, "precious")
    lab.stop(*ALL)
    shell("rm -r n2 n3")
    lab.configure("group: {quorum: none}")
    lab.start(1)
    lab.put(1, "alone")
    for name in "n2", "n3":
        assert lab.call(f"remove {name} --to {lab.at(1)}").returncode == 0
    lab.stop(1, gently=True)
    lab.configure("group: {quorum: majority}")
    lab.start(1, 4)
    until(lambda: len(lab.status(1).get("voters", [])) == 2 and lab.events(4).get(seq) == "precious")


def case_disks_replaced_one_by_one(lab):
    lab.configure("group: {snapshot_every: 500}")
    lab.found()
    lab.put(1, [255] * 1_000_000)
    for _ in range(3):
        lab.submit(1, 1000)
    before = lab.events(1)
    assert len(before) == 3001
    for i in ALL:
        lab.stop(i, gently=True)
        shell(f"rm -r n{i}")
        lab.start(i)
        until(lambda i=i: lab.status(i).get("history_complete"))
    until(lambda: all(lab.events(i) == before for i in ALL))


def case_crashes_are_no_rollbacks(lab):
    lab.configure("group: {snapshot_every: 200}\ntiming: {heartbeat_interval: 50ms, answer_timeout: 200ms}")
    lab.found()
    for victims in [(3,), (1,), ALL, (2, 3), (1, 3)] * 3:
        with contextlib.ExitStack() as stack:
            for i in ALL:
                line = stack.enter_context(socket.create_connection((lab.host(i), 7000 + i), 30))
                line.sendall(b'{"type":"SUBMIT_EVENT","event":{"payload":"load"}}\n' * 500)
            line.recv(1)
            lab.stop(*victims)
        lab.start(*victims)
        until(lambda: all(lab.offer(i, "back") for i in ALL))
    assert not any("lost its memory" in lab.log(i) for i in ALL)
