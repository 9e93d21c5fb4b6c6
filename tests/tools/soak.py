#!/usr/bin/env python3
"""Three real nodes under load and the noise of strangers. One at a time is killed, paused, cut off, or gets a full disk.

    tools/test --soak [--seconds S] [--seed N]

It fails if
- an acknowledged event is not at its place in what `bellwether tail` prints, or that has a gap or an event twice;
- events wait, and no node acknowledges any, for longer than it takes to replace a silent leader;
- n2, whose process is never ended, needs more memory, descriptors, log entries or disk in the last third than in the
  middle one. This is judged from five minutes on, when its bounded buffers have filled.
Only the standard library is used. Exit code: 0 all held, 1 not; then the logs are kept.
"""
import argparse
import contextlib
import itertools
import json
import math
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

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "operations"))
from lab import ALL, Lab, connect, line, require, shell, text, until
from strangers import BEACONS, BY_BEACONS, MAX, REGISTRY, costly_lines, message, send_datagram

# Seconds, with the default timing: the detector's bound (2.15 for regular heartbeats, at most a quarter more after late ones,
# as on a busy machine), the interval by which trust in a leader lasts longer, and one retransmit.
LONGEST_STALL = 2.15 * 1.25 + 0.5 + 0.2
FAULT_SECONDS = 5  # longer than that
SURVIVOR = 2


def kill(lab, node):
    lab.stop(node)
    time.sleep(FAULT_SECONDS)
    lab.start(node, seeds=[])


def pause(lab, node):
    lab.nodes[node].send_signal(signal.SIGSTOP)
    time.sleep(FAULT_SECONDS)
    lab.nodes[node].send_signal(signal.SIGCONT)


def cut(lab, node):
    """It gets nothing, and its heartbeats are lost."""
    shell(f"ip rule add pref 1 dport {lab.port(node)} blackhole")
    shell(f"ip rule add pref 2 sport {lab.port(node)} blackhole")
    time.sleep(FAULT_SECONDS)
    shell("ip rule del pref 1 && ip rule del pref 2")


def full_disk(lab, node):
    """A node stops when it cannot write."""
    with contextlib.suppress(OSError):
        pathlib.Path(f"n{node}/filler").write_bytes(bytes(shutil.disk_usage(f"n{node}").total))
    time.sleep(FAULT_SECONDS)
    pathlib.Path(f"n{node}/filler").unlink()
    with contextlib.suppress(subprocess.TimeoutExpired):
        require(lab.nodes[node].wait(1) == 1, f"n{node} has crashed on a full disk")
        lab.start(node, seeds=[])


class Stalls:
    """The times in which events waited and none was acknowledged. A client waits until it has all its answers."""

    def __init__(self, clients):
        self.waits_since = dict.fromkeys(clients, math.inf)
        self.last_ack, self.seconds, self.longest_gap = None, [], 0

    def on_submit(self, client):
        self.waits_since[client] = min(self.waits_since[client], time.monotonic())

    def on_answered(self, client):
        self.waits_since[client] = math.inf

    def on_ack(self):
        now = time.monotonic()
        before, self.last_ack = self.last_ack or now, now
        self.seconds.append(max(now - max(before, min(self.waits_since.values())), 0))
        self.longest_gap = max(self.longest_gap, now - before)


class Soak:
    def __init__(self, options, lab):
        self.options, self.lab = options, lab
        lab.configure("group: {snapshot_every: 1000}\nhistory: 2\n")
        lab.call("keygen -o key").check_returncode()
        lab.flags += [*BY_BEACONS, "--key", "key"]
        self.acknowledged, self.stalls, self.samples = {}, Stalls(ALL), []
        self.ending = threading.Event()

    def submit(self, node):
        names = (f"n{node}-{number:0100}" for number in itertools.count())
        while not self.ending.wait(0.05):
            self.stalls.on_submit(node)
            with (contextlib.suppress(OSError, ValueError), connect(self.lab.port(node), 2) as connection,
                  connection.makefile("rb") as answers):
                while not self.ending.wait(0.05):
                    batch = [{"type": "SUBMIT_EVENT", "request": name, "event": {"payload": name}} for name in itertools.islice(names, 5)]
                    self.stalls.on_submit(node)
                    connection.sendall(b"".join(map(line, batch)))
                    for _ in batch:
                        if (answer := json.loads(answers.readline()))["type"] == "ACK":
                            self.acknowledged[answer["request"]] = answer["seq"]
                            self.stalls.on_ack()
                    if answer["type"] == "ACK":
                        self.stalls.on_answered(node)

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
                before = len(self.stalls.seconds)
                fault(self.lab, node)
                self.settle()
                self.sample()
                print(f"{time.monotonic() - begun:5.0f} s: {fault.__name__} n{node}, stall {max(self.stalls.seconds[before:], default=0):.2f} s; "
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
        until(lambda: self.stalls.seconds, what="the load has begun")
        until(lambda: os.path.getsize("events"), what="`tail` has begun")  # without a first answer, it gives up
        self.strike()
        self.ending.set()
        self.stalls.on_ack()  # a stall that has not ended counts, too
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
        stall = max(self.stalls.seconds)
        print(f"{len(self.samples)} faults, {len(self.acknowledged)} events acknowledged, none lost; longest stall {stall:.2f} s "
              f"({self.stalls.longest_gap:.2f} s between two acknowledgements); n2 has written {os.path.getsize('n2.log') // 1000} kB to stderr")
        if self.options.seconds >= 300:
            self.judge_growth()
        require(stall <= LONGEST_STALL, f"nothing was acknowledged for {stall:.2f} s")
        gap = self.stalls.longest_gap  # also with the clients' own pause
        require(gap <= LONGEST_STALL + 0.05, f"{gap:.2f} s have passed between two acknowledgements")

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


if __name__ == "__main__":
    main()
