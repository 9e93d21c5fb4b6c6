#!/usr/bin/env python3
"""Three real nodes under load and the noise of strangers. One at a time is killed, paused, cut off, or gets a full disk.
Then, for a third as long, the disks and machines of another group are replaced: see rotation.py.

    tools/test --soak [--seconds S] [--seed N]

It fails if
- an acknowledged event is not at its place in what `bellwether tail` prints, or that has a gap or an event twice;
- the other two nodes acknowledge nothing while a fault lasts, or no node does for LONGEST_GAP seconds;
- n2, whose process is never ended, needs more memory, descriptors, log entries or disk in the last third than in the
  middle one. This is judged from five minutes on, when its bounded buffers have filled;
- after the replacements, a member lacks an acknowledged event.
Only the standard library is used. Exit code: 0 all held, 1 not; then the logs are kept.
"""
import argparse
import contextlib
import itertools
import json
import os
import pathlib
import random
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from rotation import Rotation
from strangers import BEACONS, BY_BEACONS, MAX, REGISTRY, costly_lines, message, send_datagram
from support.lab import ALL, Lab, connect, line, require, shell, text, until

FAULT_SECONDS = 5  # longer than it takes to replace a silent leader
LONGEST_GAP = 15  # tests/servers/node_timing_test.py has the exact bound
SURVIVOR = 2


def go_on_without(lab, node):
    time.sleep(FAULT_SECONDS)
    until(lambda: all(lab.answer_type(other) == "ACK" for other in ALL if other != node),
          what=f"the others acknowledge events without n{node}")


def kill(lab, node):
    lab.stop(node)
    go_on_without(lab, node)
    lab.start(node, seeds=[])


def pause(lab, node):
    lab.nodes[node].send_signal(signal.SIGSTOP)
    go_on_without(lab, node)
    lab.nodes[node].send_signal(signal.SIGCONT)


def cut(lab, node):
    """It gets nothing, and its heartbeats are lost."""
    shell(f"ip rule add pref 1 dport {lab.port(node)} blackhole")
    shell(f"ip rule add pref 2 sport {lab.port(node)} blackhole")
    go_on_without(lab, node)
    shell("ip rule del pref 1 && ip rule del pref 2")


def full_disk(lab, node):
    """A node stops when it cannot write."""
    with contextlib.suppress(OSError):
        pathlib.Path(f"n{node}/filler").write_bytes(bytes(shutil.disk_usage(f"n{node}").total))
    go_on_without(lab, node)
    pathlib.Path(f"n{node}/filler").unlink()
    with contextlib.suppress(subprocess.TimeoutExpired):
        require(lab.nodes[node].wait(1) == 1, f"n{node} has crashed on a full disk")
        lab.start(node, seeds=[])


class Soak:
    def __init__(self, options, lab):
        self.options, self.lab = options, lab
        lab.configure("group: {snapshot_every: 1000}\nhistory: 2\n")
        lab.call("keygen -o key").check_returncode()
        lab.flags += [*BY_BEACONS, "--key", "key"]
        self.acknowledged, self.ack_times, self.samples = {}, [], []
        self.ending = threading.Event()

    def submit(self, node):
        names = (f"n{node}-{number:0100}" for number in itertools.count())
        while not self.ending.wait(0.05):
            with (contextlib.suppress(OSError, ValueError), connect(self.lab.port(node), 2) as connection,
                  connection.makefile("rb") as answers):
                while not self.ending.wait(0.05):
                    batch = [{"type": "SUBMIT_EVENT", "request": name, "event": {"payload": name}} for name in itertools.islice(names, 5)]
                    connection.sendall(b"".join(map(line, batch)))
                    for _ in batch:
                        if (answer := json.loads(answers.readline()))["type"] == "ACK":
                            self.acknowledged[answer["request"]] = answer["seq"]
                            self.ack_times.append(time.monotonic())

    def make_noise(self):
        chance, costly, idle = random.Random(self.options.seed), list(costly_lines()), []
        while not self.ending.wait(0.05):
            node = chance.choice(ALL)
            data = chance.choice([b"", b"{", b"\x16\3\1", b"GET /", b"GET /tail HTTP/1.1\r\n\r\n", line(message("CLAIM", "n3", epoch=MAX))])
            data += chance.randbytes(chance.randrange(200))
            with contextlib.suppress(OSError):
                send_datagram(chance.choice([BEACONS, ("127.0.0.1", self.lab.port(node))]), data)
                idle = [*idle[-20:], connect(chance.choice([self.lab.port(node), self.lab.http(node), REGISTRY]), 0.2)]
                idle[-1].sendall(line(chance.choice(costly)) if chance.random() < 0.02 else data)

    def settle(self):
        until(lambda: self.lab.leader() == "n3" and all(self.lab.answer_type(node) == "ACK" for node in ALL), 60,
              "all follow n3")

    def sample(self):
        log = self.lab.running_status(SURVIVOR)["log"]
        self.samples.append({"MB of memory": self.lab.memory_mb(SURVIVOR),
                             "descriptors": self.lab.descriptors(SURVIVOR), "log entries": log["last"] - log["first"],
                             "MB on disk": shutil.disk_usage(f"n{SURVIVOR}").used / 2**20})

    def strike(self):
        chance, begun = random.Random(self.options.seed), time.monotonic()
        while True:
            for fault in chance.sample([kill, pause, cut, full_disk], 4):
                node = chance.choice([one for one in ALL if one != SURVIVOR or fault in (pause, cut)])
                fault(self.lab, node)
                self.settle()
                self.sample()
                print(f"{time.monotonic() - begun:5.0f} s: {fault.__name__} n{node}; "
                      + ", ".join(f"{value:.0f} {name}" for name, value in self.samples[-1].items()), flush=True)
                if time.monotonic() - begun > self.options.seconds:
                    return

    def run(self):
        shell("ip rule add pref 100 lookup local && ip rule del pref 0")  # so that cuts come first
        for node in ALL:
            shell(f"mkdir n{node} && mount -t tmpfs -o size=64m disk n{node}")
        self.lab.start(*ALL, seeds=[])
        self.settle()
        with open("events", "wb") as events:
            self.lab.spawn([self.lab.program, "tail", "--to", self.lab.at(1), "--from", "1", "--cursor", "cursor"],
                           "tail.log", stdout=events)
        threads = [threading.Thread(target=self.submit, args=[node]) for node in ALL]
        threads.append(threading.Thread(target=self.make_noise))
        for thread in threads:
            thread.start()
        until(lambda: self.ack_times, what="the load has begun")
        until(lambda: os.path.getsize("events"), what="`tail` has begun")  # without a first answer, it gives up
        self.strike()
        self.ending.set()
        self.ack_times.append(time.monotonic())  # a gap that has not ended counts, too
        for thread in threads:
            thread.join()
        last = self.lab.running_status(3)["commit"]
        until(lambda: int(text("cursor")) > last, what="`tail` has all events")

    def judge(self):
        places = {}
        with open("events", "rb") as events:
            for seq, event in enumerate(map(json.loads, events), 1):
                require(event["seq"] == seq, f"`tail` has a gap at {seq}")
                require(event["payload"] not in self.acknowledged or places.setdefault(event["payload"], seq) == seq, f"{event} is there twice")
        for name, seq in self.acknowledged.items():
            require(name in places and seq in (None, places[name]), f"{name}, acknowledged at {seq}, is at {places.get(name)}")
        gap = max(later - earlier for earlier, later in itertools.pairwise(sorted(self.ack_times)))
        print(f"{len(self.samples)} faults, {len(self.acknowledged)} events acknowledged, none lost; "
              f"longest gap {gap:.2f} s; n2 has written {os.path.getsize('n2.log') // 1000} kB to stderr")
        if self.options.seconds >= 300:
            self.judge_growth()
        require(gap <= LONGEST_GAP, f"{gap:.2f} s have passed between two acknowledgements")

    def judge_growth(self):
        third = len(self.samples) // 3
        for name in self.samples[0]:
            middle, last = ([sample[name] for sample in part] for part in (self.samples[third:-third], self.samples[-third:]))
            print(f"{name}: median {statistics.median(middle):.1f} in the middle third, {statistics.median(last):.1f} in the last")
            require(statistics.median(last) <= 1.1 * max(middle), f"{name} grow")

    def stop(self):
        self.ending.set()
        subprocess.run(["umount", "--lazy", *(f"n{node}" for node in ALL)])


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--seconds", type=float, default=600)
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    with Lab(options.program, folder=tempfile.mkdtemp(prefix="bellwether_soak")) as lab:
        soak = Soak(options, lab)
        try:
            soak.run()
            soak.judge()
        finally:
            soak.stop()
    with Lab(options.program, folder=tempfile.mkdtemp(prefix="bellwether_soak")) as lab:
        rotation = Rotation(lab, options.seed)
        rotation.run(options.seconds / 3)
        rotation.audit()


if __name__ == "__main__":
    main()
