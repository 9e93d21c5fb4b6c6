#!/usr/bin/env python3
"""Groups of real nodes whose processes are killed and whose disks fail, for as long as you like.

    torture.py BELLWETHER [--cycles N] [--seconds S] [--groups N] [--seed N] [--folder DIR]

One cycle: events are submitted, one or all nodes are killed (kill -9) in the middle of it, the store of one of them is
damaged (a flipped bit, a cut or missing file, an old copy), and the nodes start again. Then each of them must have
every event that was ever acknowledged, at the same place as all others. A group lives for some cycles; then a new one
is founded.

What was lost is printed with the folder of the group, which is kept: `actions.log` has what was done to it. The same
seed does the same things again, but real processes do not always meet them at the same moment.
Only the standard library is used. Exit code: 0 nothing was lost, 1 something was.
"""
import argparse
import math
import multiprocessing
import os
import pathlib
import queue
import random
import shutil
import sys
import tempfile
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support.lab import ALL, PATIENCE, QUICK_TIMING, Batch, Lab, Wrong, free_ports, until

LIFE = 25  # cycles of a group until it is replaced
STORE = ["store.db", "store.db-wal", "store.db-marks", "group.json", "group.json.copy", "peers.seen"]


class Group:
    def __init__(self, lab, chance):
        self.lab, self.chance = lab, chance
        self.snapshots = chance.choice([0, 40])
        self.order, self.acknowledged = {}, {}  # events by number; numbers by event
        self.submitted = 0
        lab.configure(QUICK_TIMING + f"group: {{snapshot_every: {self.snapshots}}}")
        lab.flags += ["--expect", "3"]
        lab.start_printing(*ALL)

    def note(self, text):
        with open("actions.log", "a") as actions:
            actions.write(f"{time.time():.3f} {text}\n")

    def submit(self, node, count):
        names = [f"e{self.submitted + i}" for i in range(count)]
        self.submitted += count
        return Batch(self.lab, node, names)

    def cycle(self):
        count = self.chance.randint(1, 12)
        load = {node: self.submit(node, count) for node in ALL}
        end = time.monotonic() + self.chance.choice([0, 0.002, 0.01, 0.05])
        for batch in load.values():
            batch.receive(end - time.monotonic())
        self.copy_one()
        victims = self.chance.sample(ALL, self.chance.choice([1, 1, 2, len(ALL)]))
        self.note("kill " + " ".join(f"n{node}" for node in victims))
        self.lab.stop(*victims)
        for node, batch in load.items():  # a live one can take long: what it answers later does not count
            self.acknowledged |= batch.finish(1 if node in victims else 0)
        self.damage(self.chance.choice(victims))
        for node in victims:
            self.restart(node)
        if self.chance.random() < 0.2:  # once more, while it starts
            time.sleep(self.chance.uniform(0, 0.06))
            self.note(f"kill n{victims[0]} during its start")
            self.lab.stop(victims[0])
            self.restart(victims[0])
        self.wait_until_healthy()

    def restart(self, node):
        self.judge(node)  # the new process may not print again what a snapshot covers
        self.lab.start_printing(node)

    def copy_one(self):
        """Keeps a copy of a node's folder, taken while it runs."""
        node = self.chance.choice(ALL)
        if os.path.exists(f"n{node}.old") or self.chance.random() < 0.6:
            return
        try:
            shutil.copytree(f"n{node}", f"n{node}.old")
        except shutil.Error:  # a file has vanished meanwhile: no good copy
            shutil.rmtree(f"n{node}.old")

    def damage(self, node):
        """The others have everything that was acknowledged."""
        name = self.chance.choice(STORE)
        file = pathlib.Path(f"n{node}", name)
        size = file.stat().st_size if file.exists() else 0
        kind = self.chance.choice(["none", "flip", "cut", "missing", "old"])
        if kind == "old" and os.path.exists(f"n{node}.old"):
            self.bring_back(node)
        elif size > 0 and kind in ("flip", "cut"):
            at = self.chance.randrange(size)
            if name == "store.db" and at in range(60, 64):  # its version: the node would end, as for a newer one
                at = 64
            with open(file, "r+b") as opened:
                if kind == "cut":
                    opened.truncate(at)
                else:
                    opened.seek(at)
                    byte = opened.read(1)[0] ^ 1 << self.chance.randrange(8)
                    opened.seek(at)
                    opened.write(bytes([byte]))
            self.note(f"{kind} n{node}/{name} at {at} of {size}")
        elif size > 0 and kind == "missing":
            file.unlink()
            self.note(f"remove n{node}/{name}")

    def bring_back(self, node):
        over = self.chance.random() < 0.5
        self.note(f"an old copy of n{node} {'over its files' if over else 'in place of them'}")
        if not over:
            shutil.rmtree(f"n{node}")
        copy = self.chance.choice([shutil.copyfile, shutil.copy2])  # without and with times and attributes
        shutil.copytree(f"n{node}.old", f"n{node}", copy_function=copy, dirs_exist_ok=True)
        shutil.rmtree(f"n{node}.old")
        self.restart(node)
        process = self.lab.nodes[node]
        until(lambda: process.poll() is not None or self.lab.status(node), what=f"n{node} answers or ends")
        self.lab.stop(node)
        if process.returncode == 2 and "empty its folder" in self.lab.last_words(node):
            shutil.rmtree(f"n{node}")  # the operator does as it advises
        elif not over:
            raise Wrong(f"n{node} does not refuse a copy of its folder: {self.lab.last_words(node)}")

    def wait_until_healthy(self):
        """All nodes take part and have delivered all that was acknowledged. An answer to an event rests on the disk of its
        node, the status does not: without it, a node could be killed that has yet to write that it is well again."""
        end = time.monotonic() + PATIENCE
        for node in ALL:
            while missing := self.missing(node) or self.unanswered(node):
                if time.monotonic() > end:
                    raise Wrong(f"{missing}, {PATIENCE} s after the last start")
                time.sleep(0.02)

    def unanswered(self, node):
        acknowledged = self.submit(node, 1).finish(5)
        self.acknowledged |= acknowledged
        return "" if acknowledged else f"n{node} does not acknowledge an event"

    def judge(self, node):
        """No two nodes, and no two starts of one, have different events at one place."""
        for seq, event in self.lab.printed[node].read():
            if self.order.setdefault(seq, event) != event:
                raise Wrong(f"n{node} has {event!r} at {seq}, where {self.order[seq]!r} was")

    def missing(self, node):
        """What this node does not have yet. It may be about to print what it has."""
        state = self.lab.running_status(node)
        for one in ALL:  # a snapshot may spare this one what others print
            self.judge(one)
        if state.get("role") not in ("leader", "follower") or state["leader"] is None:
            return f"n{node} does not take part: {state}"
        places = {event: seq for seq, event in self.order.items()}
        for event, seq in self.acknowledged.items():
            place = places.get(event)
            if place is None and seq is not None:
                return f"{event}, acknowledged at {seq}, is lost"
            if seq is not None and place != seq:
                raise Wrong(f"{event}, acknowledged at {seq}, is at {place}")
            if place is not None and place > state["delivered"]:
                return f"n{node} lacks {event}, acknowledged at {seq}"
            if place is not None and place not in self.lab.printed[node].events and not self.snapshots:
                return f"n{node} has not delivered {event}, acknowledged at {seq}"
        return ""


def torment(options, number, folder, results, ending):
    """Runs in a process of its own. Reports each cycle as (acknowledged events, what is wrong); None at the end."""
    chance, life = random.Random(f"{options.seed} {number}"), 0
    while not ending.is_set():
        life += 1
        place, before = folder / f"group{number}.{life}", 0
        try:
            with Lab(options.program, ports=free_ports(number, options.groups), folder=place) as lab:
                group = Group(lab, chance)
                group.wait_until_healthy()
                for _ in range(LIFE):
                    if ending.is_set():
                        break
                    group.cycle()
                    results.put((len(group.acknowledged) - before, None))
                    before = len(group.acknowledged)
        except Wrong as wrong:
            results.put((0, f"{wrong}; see {place}"))
    results.put(None)


class Tally:
    """What all groups together have been through."""

    def __init__(self):
        self.begun = self.told = time.monotonic()
        self.cycles, self.events, self.wrongs = 0, 0, []

    def seconds(self):
        return time.monotonic() - self.begun

    def add(self, events, wrong):
        self.cycles, self.events = self.cycles + 1, self.events + events
        if wrong:
            self.wrongs.append(wrong)
            print(f"WRONG: {wrong}", flush=True)
        if time.monotonic() - self.told > 10:
            self.told = time.monotonic()
            print(f"{self.seconds():6.0f} s: {self}", flush=True)

    def __str__(self):
        return f"{self.cycles} cycles, {self.events} events acknowledged, {len(self.wrongs)} times something was wrong"


def run(options):
    if options.folder:
        os.makedirs(options.folder, exist_ok=True)
    folder = pathlib.Path(tempfile.mkdtemp(prefix="bellwether_torture", dir=options.folder))
    results, ending = multiprocessing.Queue(), multiprocessing.Event()
    workers = [multiprocessing.Process(target=torment, args=(options, number, folder, results, ending), daemon=True)
               for number in range(options.groups)]
    for worker in workers:
        worker.start()
    tally, open_groups = Tally(), options.groups
    while open_groups > 0:
        if tally.cycles >= options.cycles or tally.seconds() > options.seconds or len(tally.wrongs) >= 10:
            ending.set()  # each group ends its cycle: one that is stuck is noticed, too
        try:
            result = results.get(timeout=1)
        except queue.Empty:
            if not all(worker.is_alive() or worker.exitcode == 0 for worker in workers):
                raise SystemExit(f"a process of this test has failed; see {folder}")
            continue
        if result is None:
            open_groups -= 1
        else:
            tally.add(*result)
    print(f"{tally}; {options.groups} groups in {tally.seconds():.0f} s, seed {options.seed}")
    if not tally.wrongs:
        shutil.rmtree(folder, ignore_errors=True)
    return 1 if tally.wrongs or tally.events == 0 else 0


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--cycles", type=int, help="if left out, as many as --seconds allows")
    parser.add_argument("--seconds", type=float, help="30 if both are left out")
    parser.add_argument("--groups", type=int, default=8)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--folder", help="for the data of the nodes; if left out, that for temporary files")
    options = parser.parse_args()
    if options.cycles is None and options.seconds is None:
        options.seconds = 30
    options.cycles = options.cycles or math.inf
    options.seconds = options.seconds or math.inf
    return run(options)


if __name__ == "__main__":
    sys.exit(main())
