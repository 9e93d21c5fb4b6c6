"""One run of the campaign: drawn settings, sizes and operations, against a dictionary of what was acknowledged."""
import itertools
import json
import random
import threading

from links import limit_bandwidth, make_machines
from support.lab import ALL, shell, until

# Of a length's encoding, redo records, pages, repeats, rows, messages, backups, windows, pieces, and the maximum.
THRESHOLDS = 0, 128, 4_000, 4 << 10, 8 << 10, 16_000, 16 << 10, 64 << 10, 128 << 10, 256 << 10, 512 << 10, 1 << 20
LARGEST = (1 << 20) - 10  # with its key
NEWCOMER, RESTORED = 4, 7


class Run:
    def __init__(self, lab, seed):
        self.lab, self.random = lab, random.Random(seed)
        self.model = {}  # None: deleted
        self.numbers = itertools.count(1)
        self.members = list(ALL)
        self.mbit = self.random.choice([2, 8, 30, 100, 1_000])
        self.can_delete = "delete" in lab.call("kv --help").stdout

    def acknowledged(self, i, request):
        def attempt():
            answer = self.lab.ask(i, request, 30)
            return answer if answer.get("type") == "ACK" or "uncertain" in answer and "client" in request else None

        return until(attempt, 60)

    def change(self, key, value):
        request = {"type": "KV_DELETE"} if value is None else {"type": "KV_PUT", "value": value}
        request |= {"key": key, "client": "model", "number": next(self.numbers)}
        self.acknowledged(self.random.choice(self.members), request)
        self.model[key] = value

    def compare(self, i):
        for key, value in self.model.items():
            found = self.acknowledged(i, {"type": "KV_GET", "key": key})["value"]
            assert found == value, f"n{i} has {found!s:.12} for {key}, not {value!s:.12}"

    def become_healthy(self, i):
        until(lambda: self.lab.is_healthy(i), 60)

    def write(self):
        budget = min(self.mbit * 100_000, 20e6 if self.random.random() < 0.3 else 3e6)
        for _ in range(self.random.randint(5, 150)):
            size = self.random.choice(THRESHOLDS) + self.random.choice([0, self.random.randint(-70, 3)])
            size = min(max(size, 0), LARGEST if budget > 0 else 100)
            budget -= size
            value = f"{self.random.getrandbits(32):x}{self.random.choice(' .')}".ljust(size, "v")[:size]
            deletes = self.random.random() < 0.15 and self.can_delete and len(self.members) > 2
            self.change(f"k{self.random.randrange(40)}", None if deletes else value)

    def read_in_bulk(self):
        key, value = max(self.model.items(), key=lambda item: len(item[1] or ""))
        count = min(self.random.choice([1_000_000, 40_000_000]) // len(value or "-") + 1, 1_000)
        done = self.lab.call(f"submit --type kv.get --json --to {self.lab.at(3)}", f"{key}\n" * count)
        found = [json.loads(line).get("result") for line in done.stdout.splitlines()]
        right = found.count("missing" if value is None else "ok " + value)
        assert right == count, f"{right} of {count} results, exit code {done.returncode}: {done.stderr[:500]}"

    def rolling_restart(self):
        for i in self.random.sample(self.members, len(self.members)):
            self.lab.stop(i, gently=self.random.random() < 0.5)
            self.lab.start(i)
            self.become_healthy(i)

    def outage(self):
        i = self.random.choice(self.members)
        self.members.remove(i)
        self.lab.stop(i)
        self.write()
        if self.random.random() < 0.3:
            shell(f"rm -r n{i}")
        self.lab.start(i)
        self.members.append(i)
        self.become_healthy(i)

    def join(self):
        if NEWCOMER not in self.members:
            self.members.append(NEWCOMER)
            self.lab.start(NEWCOMER)
            self.become_healthy(NEWCOMER)

    def backup_and_restore(self):
        source = self.lab.at(self.random.choice(self.members))
        for command in f"backup -o backup --to {source}", f"restore backup --data n{RESTORED}":
            done = self.lab.call(command)
            assert done.returncode == 0, done.stderr.splitlines()[0]
        self.lab.start(RESTORED, seeds=[])
        self.compare(RESTORED)
        self.lab.stop(RESTORED)
        shell(f"rm -r n{RESTORED}")

    def compare_all(self):
        for i in self.members:
            self.compare(i)

    def found(self):
        every, storage = self.random.choice([3, 20, 100, 10_000]), self.random.choice(["durable"] * 2 + ["volatile"])
        thin = self.random.sample([*ALL, NEWCOMER], self.random.randint(1, 4))
        print(f"{storage}, snapshot_every {every}, {self.mbit} Mbit/s to {thin}", flush=True)
        make_machines(self.lab, [*ALL, NEWCOMER])
        self.lab.configure(f"group: {{snapshot_every: {every}, storage: {storage}}}")
        self.lab.found()
        for i in thin:
            limit_bandwidth(i, self.mbit)

    def light_load(self, done):
        while not done.wait(0.1):
            self.lab.offer(2, "tick")

    def run(self):
        self.found()
        done = threading.Event()
        if self.random.random() < 0.5:
            threading.Thread(target=self.light_load, args=[done], daemon=True).start()
        kinds = [self.write, self.read_in_bulk, self.rolling_restart, self.outage, self.join, self.backup_and_restore]
        for step in self.write, *self.random.choices(kinds, k=3), self.compare_all:
            print("step", step.__name__, flush=True)
            step()
        done.set()
