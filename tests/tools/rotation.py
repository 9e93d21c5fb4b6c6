"""The second part of the soak: an orchestrator replaces disks and machines under load, and goes by /health alone."""
import collections
import json
import random
import shutil
import time

from support.lab import ALL, Load, require, text, until

OLD_EVENTS = 100_000  # so that a copy of the history takes longer than the orchestrator


class Rotation:
    def __init__(self, lab, seed):
        self.lab, self.chance = lab, random.Random(seed)
        self.members, self.last_id, self.steps = list(ALL), max(ALL), 0

    def await_health(self):
        until(lambda: all(map(self.lab.is_healthy, self.members)), 120, f"{self.members} are healthy")

    def replace_disk(self, i):
        self.lab.stop(i, gently=self.chance.random() < 0.5)
        shutil.rmtree(f"n{i}")
        self.lab.start(i, seeds=self.members)

    def add(self):
        self.last_id += 1
        self.lab.start(self.last_id, seeds=self.members)
        self.members.append(self.last_id)

    def drop(self, i):
        self.members.remove(i)
        self.lab.remove(i, self.chance.choice(self.members))
        self.lab.stop(i)
        shutil.rmtree(f"n{i}")

    def replace_machine(self, i):
        self.add()
        self.await_health()
        self.drop(i)

    def replace_dead_machine(self, i):
        self.lab.stop(i)
        self.drop(i)
        self.add()

    def run(self, seconds):
        """Each kind of step is done to all three members in a row, so that nothing rests on one that stays."""
        self.lab.found()
        self.lab.submit(1, OLD_EVENTS, "old" * 80)
        self.await_health()
        end = time.monotonic() + seconds
        with Load(self.lab, 1, 500):
            while not self.steps or time.monotonic() < end:
                for step in self.chance.sample([self.replace_disk, self.replace_machine, self.replace_dead_machine], 3):
                    for i in list(self.members):
                        step(i)
                        self.await_health()
                        self.steps += 1

    def audit(self):
        """Every member serves every acknowledged event, once and at its place."""
        acknowledged = [json.loads(one) for one in text("acknowledged").splitlines()]
        expected = collections.Counter([str(one["line"]) for one in acknowledged] +
                                       ["old" * 80 + str(n + 1) for n in range(OLD_EVENTS)] + ["last"])
        last = self.lab.put(self.members[0], "last")
        for i in self.members:
            until(lambda i=i: self.lab.status(i).get("delivered", 0) >= last and self.lab.is_healthy(i))
            events = self.lab.events(i)
            found = collections.Counter(events.values())
            require(found == expected, f"n{i} lacks {(expected - found).total()} of {expected.total()} acknowledged "
                                       f"events, and has {(found - expected).total()} others")
            require(all(events[one["seq"]] == str(one["line"]) for one in acknowledged if one["seq"]),
                    f"n{i} has an event at another place")
        print(f"{self.steps} disks and machines replaced; each member has all {expected.total()} acknowledged events")
