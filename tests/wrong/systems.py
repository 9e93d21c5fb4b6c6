"""The cells of system.py, as a program and as a server, beside a drawn harmless fault."""
import itertools
import json
import random
import shlex
import sys

from cell import HERE, Cell

ANOMALY = "G[-012].*|lost-update|incompatible-order"
COUNTER = dict.fromkeys(["never-replicates", "loses", "repeats", "invents"], "wrong-sum")
TRANSACTIONS = dict.fromkeys(["never-replicates", "loses", "reorders"], ANOMALY)
TRANSACTIONS |= {"invents": "unwritten-value|internal"}
EVERYWHERE = {"never-answers": "nothing-answered", "stops": "no-recovery"}
# The load of these ends long before their time to recover does.
MUTE = dict.fromkeys(["goes-mute", "one-node-goes-mute", "stops-one-type", "one-node-stops-one-type"], "no-recovery")
# By workload and way: the rules, as a pattern. A way is missing where it changes no answer, as a repeated add to a set.
RULES = {
    "echo": {"invents": "wrong-echo"},
    "unique-ids": dict.fromkeys(["never-replicates", "loses", "reorders"], "duplicate-id"),
    "broadcast": {"never-replicates": "lost-broadcast", "loses": "lost-broadcast", "invents": "unsent-message"},
    "g-set": {"never-replicates": "lost-add", "loses": "lost-add", "invents": "unsent-element"},
    "g-counter": COUNTER,
    "pn-counter": COUNTER,
    "lin-kv": dict.fromkeys(["never-replicates", "loses", "reorders", "invents"], "not-linearizable"),
    "kafka": dict.fromkeys(["never-replicates", "loses", "reorders"], "two-messages-at-one-offset|lost-write")
    | {"repeats": "duplicate-element", "invents": "unsent-message"},
    "txn-list-append": TRANSACTIONS | {"repeats": "duplicate-element"},
    "txn-rw-register": TRANSACTIONS,
    "total-order": {"never-replicates": "prefix_agreement", "loses": "durability", "repeats": "integrity",
                    "reorders": "prefix_agreement|fifo|causal", "invents": "wrong-delivery"},
    "mutex": {"never-replicates": "two-holders", "loses": "two-holders", "invents": "not-held"},
    "bank": dict.fromkeys(["never-replicates", "loses", "repeats"], "wrong-balance") | {"invents": "unknown-account"},
}
for name in ("broadcast", "g-set", "g-counter", "lin-kv"):
    RULES[name] = RULES[name] | {"shares-a-file": RULES[name]["never-replicates"]}
COMMANDS = [("run", "program"), ("run", "server"), ("fuzz", "program"), ("fuzz", "server"),
            ("fuzz --program", "program"), ("maelstrom", "program"), ("grade", "program")]
# Ways that show only beside a certain fault or key, so the scenario must be a file.
QUIET_RULES = {
    "loses-last-write": {"broadcast": "lost-broadcast", "g-set": "lost-add", "g-counter": "wrong-sum",
                         "bank": "wrong-balance", "total-order": "expect delivered"},
    "stops-reporting": {"total-order": "expect delivered|durability"},
    "swallows": {"g-set": "never", "lin-kv": "never"},
    "halts-after-removal": {"g-set": "no-recovery|not-decided", "lin-kv": "no-recovery"},
}
QUIET_KEYS = {
    "loses-last-write": {"faults": [{"at": "21s", "isolate": "n3", "for": "6s"}]},
    "swallows": {"observe": {"never": "{exception}"}},
    "halts-after-removal": {"removal": "touch removed",
                            "faults": [{"at": "3s", "crash": "n3"}, {"at": "4s", "remove": "n3"}]},
}
HARMLESS = [{"at": "3s", "link": {"from": "n1", "to": "n2", "latency": "11ms"}},
            {"every": "3s", "until": "24s", "pause": "n2", "for": "1ms"},
            {"at": "3s", "clock": {"node": "n3", "drift": "1%"}},
            {"at": "3s", "isolate": "n3", "for": "200ms"}]


class SystemCell(Cell):
    system, keys = "system.py", None  # the program, and further keys of the scenario

    def __init__(self, workload, way, command, kind, wanted, seed):
        self.workload, self.way, self.command, self.kind, self.seed = workload, way, command, kind, seed
        self.name = f"{workload} {way} {command} {kind}"
        self.fault = random.Random(f"{seed} {self.name}").choice(HARMLESS)
        self.wanted = wanted
        if way == "stops" and command.startswith("fuzz"):
            self.wanted += "|not-decided|not-available"  # these need no longer run
        if (workload, way, command) == ("total-order", "loses-last-write", "saved"):
            self.wanted += "|no-recovery"  # it fails first, and shrinking drops the expectation
        if way in MUTE and workload == "echo":
            self.wanted += "|not-available"  # likewise

    def prepare(self, bellwether, directory):
        if self.command == "saved":
            self.words(self.way, directory)
            self.save_failure(bellwether, self.way, ["fuzz", "test.yaml", *self.search(self.way)], directory)

    def search(self, way):
        runs = 60 if self.way in QUIET_RULES else 20
        kinds = ["--faults", "remove,pause"] if self.way == "halts-after-removal" else []  # the primary has no disk
        return ["--seed", self.seed, "--runs", runs // 10 if way == "right" else runs, *kinds, "--first", "-j", 1,
                "--json"]

    def words(self, way, directory):
        (directory / "way").write_text(way)  # so a saved file runs either twin
        system = [sys.executable, "-SB", str(HERE / self.system), self.workload, str(directory / "way")]
        line = shlex.join(system)
        servers = {"server": f"{line} server", "program": f"{line} adapter"}
        nodes = servers if self.kind == "server" else {"program": line}
        stop = 8 if self.way in MUTE else 25
        scenario = {"version": 1, "duration": "40s", "nodes": 3, "seed": self.seed, "faults": [self.fault],
                    "workload": [{"test": self.workload, "rate": "10/s", "stop": f"{stop}s"}]}
        if self.command == "run" or self.way != "loses-last-write":  # the search must find that fault itself
            scenario |= QUIET_KEYS.get(self.way, {})
        (directory / "test.yaml").write_text(json.dumps(scenario | (self.keys or {}) | nodes))
        (directory / "rubric.yml").write_text(f"[{{scenario: test.yaml, seeds: {self.seed}..{self.seed}, points: 1}}]")
        (directory / "class").mkdir(exist_ok=True)
        (directory / "class/main.sh").write_text(f"#!/bin/sh\nexec {line}\n")
        search = [*self.search(way), "--no-shrink"]
        return {"run": ["run", "test.yaml", "--json"],
                "fuzz": ["fuzz", "test.yaml", *search],
                "saved": ["run", "found/saved.yaml", "--json"],
                "fuzz --program": ["fuzz", "--program", line, "-w", self.workload, *search],
                "maelstrom": ["maelstrom", "test", "-w", self.workload, "--node-count", 3, "--rate", 10,
                              "--time-limit", stop, "--seed", self.seed, "--json",
                              "--bin", system[0], "--", *system[1:]],
                "grade": ["grade", "rubric.yml", "class", "--junit", "grades.xml"]}[self.command]


def cells(seed):
    for workload, ways in RULES.items():
        for (way, wanted), (command, kind) in itertools.product((EVERYWHERE | MUTE | ways).items(), COMMANDS):
            yield SystemCell(workload, way, command, kind, wanted, seed)
    for way, workloads in QUIET_RULES.items():
        kinds = ["server"] if way == "halts-after-removal" else ["program", "server"]  # programs have no members
        for (workload, wanted), command, kind in itertools.product(workloads.items(), ["run", "fuzz", "saved"], kinds):
            yield SystemCell(workload, way, command, kind, wanted, seed)
