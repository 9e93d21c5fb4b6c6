#!/usr/bin/env python3
"""One damaged store and one crash must lose nothing that was acknowledged.

    amnesia.py BELLWETHER

n2 is down while n1 and n3 acknowledge events. All stop, n1's store is damaged or replaced by an old copy, and n1 and n2
come back: they are a majority, but neither has the events. When n3 is back, too, all three must have them. Then n1's
folder is copied, and a second process is started with the copy: it must end and say why, and the group must go on.
Only the standard library is used. Exit code: 0 all held, 1 something did not.
"""
import os
import pathlib
import shutil
import signal
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support.lab import ALL, QUICK_TIMING, Batch, Lab, free_ports, require, until

EVENTS = 1000
EARLY_COPY, LATE_COPY = 4, 5


def submit(lab, i, names):
    count = len(Batch(lab, i, names).finish())
    require(count == len(names), f"n{i} has acknowledged {count} of {len(names)} events")


def flip(folder, _old):
    log = bytearray((folder / "store.db-wal").read_bytes())
    log[len(log) // 2] ^= 1
    (folder / "store.db-wal").write_bytes(log)


def cut(folder, _old):
    os.truncate(folder / "store.db-wal", (folder / "store.db-wal").stat().st_size // 2)


def copy_over(folder, old):
    shutil.copytree(old, folder, dirs_exist_ok=True)


def copy_in_place(folder, old):
    shutil.rmtree(folder)
    shutil.copytree(old, folder)


def lose_memory(lab, damage):
    def has_all(i):
        lab.printed[i].read()
        return set(names) <= set(lab.printed[i].events.values())

    submit(lab, 1, ["early"])
    shutil.copytree("n1", "old")  # while it runs
    lab.stop(2)
    until(lambda: lab.leader([1, 3]), what="n1 and n3 have a leader")
    names = [f"e{i}" for i in range(EVENTS)]
    submit(lab, 3, names)
    lab.stop(1, 3)
    damage(pathlib.Path("n1"), "old")
    if damage is copy_in_place:  # the node cannot know how old a copy is; the operator does as it advises
        lab.start(1)
        lab.ends(1, "empty its folder")
        shutil.rmtree("n1")
    lab.start_printing(1, 2)
    until(lambda: lab.running_status(1) and lab.running_status(2), what="n1 and n2 answer")
    time.sleep(1.5)  # enough for a leader, if there could be one
    require(lab.leader([1, 2]) is None, "n1 and n2 alone have a leader")
    lab.start_printing(3)
    until(lab.leader, what="there is a leader when all are back")
    until(lambda: all(map(has_all, ALL)), what="all have the acknowledged events")
    require("has lost its memory" in lab.log(1), "n1 does not tell that it has lost its memory")


def start_copy(lab, i):
    """A node with a copy of n1's folder, at another port."""
    shutil.copytree("n1", f"n{i}")
    lab.ids[i] = 1
    lab.start(i, flags="--moved")


def start_copies(lab):
    """The folder of n1 is copied while n1 runs, and a process is started with the copy."""
    print("a copied folder beside n1, which runs", flush=True)
    start_copy(lab, EARLY_COPY)
    lab.ends(EARLY_COPY, "runs already")
    submit(lab, 1, ["late"])
    print("a copied folder beside n1, which does not answer until the copy has taken its place", flush=True)
    lab.nodes[1].send_signal(signal.SIGSTOP)
    start_copy(lab, LATE_COPY)
    until(lambda: lab.running_status(LATE_COPY).get("role") == "follower", what="the copy takes part")
    lab.nodes[1].send_signal(signal.SIGCONT)
    lab.ends(1, "was started again")
    # n1 may have promised or stored more before it ended. Then the copy is an old one, and closes its connections to
    # recover. So the client tries again.
    lab.put(LATE_COPY, "later")
    until(lambda: {"late", "later"} <= set(lab.events(LATE_COPY).values()), what="the copy has the acknowledged events")
    until(lambda: lab.leader([LATE_COPY, 2, 3]), what="the copy and the others have a leader")


def move_house(lab):
    """All folders are copied to another disk, and the originals are gone: --moved tells that these are no old copies."""
    lab.stop(*ALL)
    for i in ALL:
        shutil.copytree(f"n{i}", "moving")
        shutil.rmtree(f"n{i}")
        os.rename("moving", f"n{i}")
        lab.start(i, flags="--moved")
    until(lab.leader, what="there is a leader after all folders were copied, with --moved")
    submit(lab, 2, ["moved"])


def main(program):
    for damage in (flip, cut, copy_over, copy_in_place):
        print(damage.__name__, flush=True)
        with Lab(program, ports=free_ports()) as lab:
            lab.configure(QUICK_TIMING + "group: {snapshot_every: 0}")
            lab.flags += ["--expect", "3"]
            lab.start(*ALL)
            until(lab.leader, what="there is a leader")
            lose_memory(lab, damage)
            if damage is copy_over:
                move_house(lab)
            if damage is flip:
                start_copies(lab)
    print("all held")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
