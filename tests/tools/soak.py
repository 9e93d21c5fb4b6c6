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

from real_nodes import Wrong, die_with_parent
from strangers import BEACONS, MAX, REGISTRY, Member, connect, costly_lines, line, message, require, send_datagram, wait_for

# Seconds, with the default timing: the detector's bound (2.15 for regular heartbeats, at most a quarter more after late ones,
# as on a busy machine), the interval by which trust in a leader lasts longer, and one retransmit.
LONGEST_STALL = 2.15 * 1.25 + 0.5 + 0.2
FAULT_SECONDS = 5  # longer than that


def shell(command):
    subprocess.run(command, shell=True, check=True)


def kill(node):
    node.kill()
    time.sleep(FAULT_SECONDS)
    node.start()


def pause(node):
    node.process.send_signal(signal.SIGSTOP)
    time.sleep(FAULT_SECONDS)
    node.process.send_signal(signal.SIGCONT)


def cut(node):
    """It gets nothing, and its heartbeats are lost."""
    shell(f"ip rule add pref 1 dport {node.port} blackhole && ip rule add pref 2 sport {node.port} blackhole")
    time.sleep(FAULT_SECONDS)
    shell("ip rule del pref 1 && ip rule del pref 2")


def full_disk(node):
    """A node stops when it cannot write."""
    with contextlib.suppress(OSError):
        (node.folder / "filler").write_bytes(bytes(shutil.disk_usage(node.folder).total))
    time.sleep(FAULT_SECONDS)
    (node.folder / "filler").unlink()
    with contextlib.suppress(subprocess.TimeoutExpired):
        require(node.process.wait(1) == 1, f"{node.name} has crashed on a full disk")
        node.start()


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
    def __init__(self, options, folder):
        self.options, self.folder = options, folder
        (folder / "node.yaml").write_text("group: {snapshot_every: 1000}\nhistory: 2\n")
        subprocess.run([options.program, "keygen", "-o", folder / "key"], check=True, capture_output=True)
        flags = ["--config", folder / "node.yaml", "--key", folder / "key"]
        self.nodes = [Member(options.program, folder, i, flags) for i in (1, 2, 3)]
        self.survivor = self.nodes[1]
        self.acknowledged, self.stalls, self.samples = {}, Stalls(self.nodes), []
        self.ending = threading.Event()

    def submit(self, node):
        names = (f"{node.name}-{number:0100}" for number in itertools.count())
        while not self.ending.wait(0.05):
            self.stalls.on_submit(node)
            with contextlib.suppress(OSError, ValueError), connect(node.port, 2) as connection, connection.makefile("rb") as answers:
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
            node = chance.choice(self.nodes)
            data = chance.choice([b"", b"{", b"\x16\3\1", b"GET /", b"GET /tail HTTP/1.1\r\n\r\n", line(message("CLAIM", "n3", epoch=MAX))])
            data += chance.randbytes(chance.randrange(200))
            with contextlib.suppress(OSError):
                send_datagram(chance.choice([BEACONS, ("127.0.0.1", node.port)]), data)
                idle = [*idle[-20:], connect(chance.choice([node.port, node.http, REGISTRY]), 0.2)]
                idle[-1].sendall(line(chance.choice(costly)) if chance.random() < 0.02 else data)

    def settle(self):
        wait_for("all follow n3", lambda: all(node.status().get("leader") == "n3" and node.submit() == "ACK" for node in self.nodes), 60)

    def sample(self):
        node, log = self.survivor, self.survivor.status()["log"]
        self.samples.append({"MB of memory": node.memory_mb(), "descriptors": node.descriptors(),
                             "log entries": log["last"] - log["first"], "MB on disk": shutil.disk_usage(node.folder).used / 2**20})

    def strike(self):
        chance, begun = random.Random(self.options.seed), time.monotonic()
        while True:
            for fault in chance.sample([kill, pause, cut, full_disk], 4):
                node = chance.choice([one for one in self.nodes if one is not self.survivor or fault in (pause, cut)])
                before = len(self.stalls.seconds)
                fault(node)
                self.settle()
                self.sample()
                print(f"{time.monotonic() - begun:5.0f} s: {fault.__name__} {node.name}, stall {max(self.stalls.seconds[before:], default=0):.2f} s; "
                      + ", ".join(f"{value:.0f} {name}" for name, value in self.samples[-1].items()), flush=True)
                if time.monotonic() - begun > self.options.seconds:
                    return

    def run(self):
        shell("ip rule add pref 100 lookup local && ip rule del pref 0")  # so that cuts come first
        for node in self.nodes:
            node.folder.mkdir()
            subprocess.run(["mount", "-t", "tmpfs", "-o", "size=64m", "disk", node.folder], check=True)
            node.start()
        self.settle()
        with open(self.folder / "events", "wb") as events, open(self.folder / "tail.log", "wb") as log:
            subprocess.Popen([self.options.program, "tail", "--to", "127.0.0.1:7001", "--from", "1", "--cursor", self.folder / "cursor"],
                             stdout=events, stderr=log, preexec_fn=die_with_parent)
        threads = [threading.Thread(target=self.submit, args=[node]) for node in self.nodes] + [threading.Thread(target=self.make_noise)]
        for thread in threads:
            thread.start()
        wait_for("the load has begun", lambda: self.stalls.seconds)
        wait_for("`tail` has begun", lambda: (self.folder / "events").stat().st_size)  # without a first answer, it gives up
        self.strike()
        self.ending.set()
        self.stalls.on_ack()  # a stall that has not ended counts, too
        for thread in threads:
            thread.join()
        last = self.nodes[2].status()["commit"]
        wait_for("`tail` has all events", lambda: int((self.folder / "cursor").read_text()) > last)

    def judge(self):
        places = {}
        with open(self.folder / "events", "rb") as events:
            for seq, event in enumerate(map(json.loads, events), 1):
                require(event["seq"] == seq, f"`tail` has a gap at {seq}")
                require(event["payload"] not in self.acknowledged or places.setdefault(event["payload"], seq) == seq, f"{event} is there twice")
        for name, seq in self.acknowledged.items():
            require(name in places and seq in (None, places[name]), f"{name}, acknowledged at {seq}, is at {places.get(name)}")
        stall = max(self.stalls.seconds)
        print(f"{len(self.samples)} faults, {len(self.acknowledged)} events acknowledged, none lost; longest stall {stall:.2f} s "
              f"({self.stalls.longest_gap:.2f} s between two acknowledgements); n2 has written {self.survivor.log.stat().st_size // 1000} kB to stderr")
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
        for node in self.nodes:
            node.kill()
            subprocess.run(["umount", node.folder])


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--seconds", type=float, default=600)
    parser.add_argument("--seed", type=int, default=1)
    soak = Soak(parser.parse_args(), pathlib.Path(tempfile.mkdtemp(prefix="bellwether_soak")))
    try:
        soak.run()
        soak.judge()
    except Wrong as wrong:
        sys.exit(f"WRONG: {wrong}; see {soak.folder}")
    finally:
        soak.stop()
    shutil.rmtree(soak.folder)


if __name__ == "__main__":
    main()
