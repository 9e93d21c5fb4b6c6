"""The cells of the programs in scenarios/course: each is fixed, and then gets one of the usual flaws."""
import json
import shutil
import sys

from cell import HERE, Cell

SOURCES = HERE.parents[1] / "scenarios/course"
FIXES = {
    "election": ("sender > me and leader != me:", "sender > me:"),
    "detector": ("sorted(missed.keys() - failed)", "sorted(missed.keys())"),
    "chat": ('kind == "say":', 'kind == "say" and rest not in history:'),
}
TYPING = {"every": "3s", "until": "24s", "input": {"node": "all", "line": "hello {event}"}}
FILES = {
    "election": {"server": "{name} {others...:{name}}", "group": {"quorum": "none"},
                 "observe": {"leader": r"coordinator is (?<leader>\w+)"}},
    "detector": {"server": "{others...:{name}}",
                 "observe": {"suspect": r"(?<peer>\w+) has failed", "trust": r"(?<peer>\w+) is back"}},
    "chat": {"server": "{all...:{name}}", "observe": {"deliver": r"#(?<seq>\d+) (?<event>.*)"}, "faults": [TYPING]},
}
STALLS = "no-recovery"
# By program and way: the first command that catches it, the rule, and the texts to replace, each before its substitute.
FLAWS = {
    "election": {
        "leader-ignores-leaders": ("run", STALLS, *reversed(FIXES["election"])),
        "never-times-out": ("run", STALLS, "waited += 1", "waited += not leader"),
        "waits-after-ok": ("run", STALLS, '"ok":\n            waited = 0', '"ok":\n            waited = -10**9',
                           "sender > me:", "sender > me and sender >= leader:"),
        "keeps-first-leader": ("run", STALLS, "if node != leader:", "if not leader:"),
        "announces-once": ("run", STALLS, "if leader == me:\n        for node in others:",
                           "if leader == me:\n        for node in others * (waited == 1):"),
        "follows-any-message": ("run", STALLS, 'send(sender, "ok")', 'send(sender, "ok"); follow(sender)',
                                " and sender > me:", " and not leader:"),
        "wins-only-once": ("fuzz", STALLS, "        follow(me)", "        follow(me); me_won = True",
                           "waited > PATIENCE:", 'waited > PATIENCE and "me_won" not in dir():'),
    },
    "detector": {
        "shuns-the-failed": ("run", STALLS, *reversed(FIXES["detector"])),
        "never-trusts": ("run", STALLS, "if sender in failed:", "if False:"),
        "one-count-for-all": ("run", STALLS, "missed[sender] = 0", "missed = dict.fromkeys(missed, 0)"),
        "impatient": ("run", STALLS, "PATIENCE = 3", "PATIENCE = 0"),
        "counts-answered-pings": ("run", STALLS, "missed[sender] = 0", "missed[sender] *= sender not in failed"),
        "reports-only-once": ("fuzz", STALLS, "            failed.remove(sender)\n", ""),
    },
    "chat": {
        "numbers-each-copy": ("run", "integrity", *reversed(FIXES["chat"])),
        "sends-once": ("run", STALLS, "for line in pending:", "for line in []:"),
        "never-catches-up": ("run", STALLS, 'send(sequencer, f"since {shown}")', "pass"),
        "holds-nothing-back": ("run", "no_gap", "number == shown + 1", "number > shown"),
        "forgets-the-order": ("run", f"prefix_agreement|integrity|{STALLS}", "if disk.exists()", "if False"),
        "shows-repetitions": ("run", "integrity|no_gap", "number == shown + 1", "number <= shown + 1"),
    },
}


def changed(text, *pairs):
    for old, new in zip(pairs[::2], pairs[1::2], strict=True):
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    return text


class CourseCell(Cell):
    def __init__(self, algorithm, way, seed):
        self.algorithm, self.way, self.seed = algorithm, way, seed
        self.command, self.wanted, *self.flaw = FLAWS[algorithm][way]
        self.name = f"course {algorithm} {way} {self.command}"

    def prepare(self, bellwether, directory):
        shutil.copy(SOURCES / "link.py", directory)
        keys = FILES[self.algorithm]
        restarted = "n1" if self.algorithm == "chat" else "n3"
        stories = {"gone": {"crash": "n3"}, "back": {"crash": restarted, "for": "10s"},
                   "split": {"isolate": "n3", "for": "10s"}}
        for story, fault in stories.items():
            scenario = keys | {"version": 1, "duration": "30s", "nodes": 3, "seed": self.seed,
                               "server": f"{sys.executable} -S node.py {keys['server']}",
                               "faults": [*keys.get("faults", []), {"at": "10s"} | fault]}
            (directory / f"{story}.yaml").write_text(json.dumps(scenario))

    def words(self, way, directory):
        right = changed((SOURCES / f"{self.algorithm}.py").read_text(), *FIXES[self.algorithm])
        (directory / "node.py").write_text(right if way == "right" else changed(right, *self.flaw))
        if self.command == "fuzz":
            return ["fuzz", "gone.yaml", "--seed", self.seed, "--runs", 20, "--no-shrink", "--json"]
        return ["run", "gone.yaml", "back.yaml", "split.yaml", "--json"]


def cells(seed):
    return [CourseCell(algorithm, way, seed) for algorithm, ways in FLAWS.items() for way in ways]
