"""Histories of sets, registers, locks and banks. Random ones are compared with a search through all executions."""

import itertools
import json
import os
import random
import subprocess

from desk import BELLWETHER, Desk

SEEDS = range(int(os.environ.get("HISTORIES", "30")))


def operation(f, begin, end, value=None, result="ok", process=None):
    return {"f": f, "begin": begin, "end": end, "value": value, "type": result, "process": process}


def in_turn(*steps):
    return [operation(f, i, i + 0.5, *rest) for i, (f, *rest) in enumerate(steps)]


def precedes(one, other):
    return one["type"] == "ok" and one["end"] < other["begin"]


def outcomes(history):
    """Each list of operations that may have taken effect."""
    choices = [{"ok": [True], "fail": [False], "info": [False, True]}[one["type"]] for one in history]
    return [list(itertools.compress(history, chosen)) for chosen in itertools.product(*choices)]


def writes(txn):
    return {key: value for f, key, value in txn["value"] if f == "w"}


def fits(txn, snapshot):
    store = dict(snapshot)
    for f, key, value in txn["value"]:
        if f == "w":
            store[key] = value
        elif txn["type"] == "ok" and store.get(key) != value:
            return False
    return True


def can_commit(txn, before, model, ordered):
    """It sees all that was committed before it, or a prefix of that, or any subset."""
    views = [before]
    if "snapshot" in model:
        views = [before[:n] for n in range(len(before) + 1)
                 if not any(writes(txn).keys() & writes(other) or ordered(other, txn) for other in before[n:])]
    if model == "read-atomic":
        views = [view for n in range(len(before) + 1) for view in itertools.combinations(before, n)]
    return any(fits(txn, [write for other in view for write in writes(other).items()]) for view in views)


def has_order(left, ordered, can_follow, before=()):
    return not left or any(
        not any(ordered(other, one) for other in left) and can_follow(one, before)
        and has_order([other for other in left if other is not one], ordered, can_follow, (*before, one))
        for one in left)


def right_transactions(history, model):
    def ordered(one, other):
        in_scope = one["process"] == other["process"] if "session" in model else model.startswith("str")
        return in_scope and precedes(one, other)

    return any(has_order(committed, ordered, lambda txn, before: can_commit(txn, before, model, ordered))
               for committed in outcomes(history))


def random_transactions(rng):
    """Each reads what most of those before it have written, nearly in their order."""
    history, values, free = [], itertools.count(1), [0] * 4
    for _ in range(rng.randint(4, 7)):
        seen = [write for one in history if one["type"] != "fail" and rng.random() < 0.9
                for write in writes(one).items()]
        store, steps = dict(sorted(seen, key=lambda write: write[1] + 3 * rng.random())), []
        for key in rng.choices("xy", k=rng.randint(1, 4)):
            f = rng.choice("rw")
            if f == "w":
                store[key] = next(values)
            steps.append([f, key, store.get(key)])
        process = free.index(min(free))
        begin = free[process] + rng.random()
        free[process] = begin + 6 * rng.random()
        result = rng.choice(["ok"] * 10 + ["info", "fail"]) if history else "ok"
        history.append(operation("txn", begin, free[process], steps, result, process))
    return history


def is_lock(last, before):
    holders = []
    for one in (*before, last):
        if one["f"] == "acquire":
            holders.append(one["value"])
        elif one["value"] in holders:
            holders.clear()
        elif one["value"] is None:
            return False
    return len(holders) < 2


def random_locking(rng, owners):
    history = []
    for i in range(rng.randint(3, 8)):
        f = "acquire" if i % 2 == 0 else "release"
        owner = i // 2 - (f == "release" and rng.random() < 0.1)
        begin = i + 2 * rng.random()
        history.append(operation(f, begin, begin + 3 * rng.random(), {"key": 0, "owner": owner} if owners else None,
                                 rng.choice(["ok"] * 4 + ["info", "fail"]) if i else "ok"))
    return history


class Histories(Desk):
    def rules(self, workload, history, *flags):
        entries = {one[at]: {"process": i if one["process"] is None else one["process"], "type": kind, "f": one["f"],
                             "value": one["value"]}
                   for i, one in enumerate(history) for at, kind in (("begin", "invoke"), ("end", one["type"]))}
        done = subprocess.run([BELLWETHER, "history", "-", "-w", workload, "--json", *flags], text=True,
                              input=json.dumps([entries[at] for at in sorted(entries)]), capture_output=True)
        self.assertIn(done.returncode, (0, 1), done.stderr)
        verdict = json.loads(done.stdout)
        self.notes = "\n".join(verdict["notes"])
        return " ".join(problem["what"] for problem in verdict["problems"])

    def test_sets_that_grow_to_the_end(self):
        for steps, rules, note in (
                ([("add", 1), ("read", [1]), ("add", 2)], "", "1 acknowledged add that no read"),
                ([("add", 1), ("read", []), ("read", [1]), ("read", None, "info")], "", "stale"),
                ([("add", 1), ("add", 2, "info"), ("read", [1]), ("add", 3, "fail")], "", "^$"),
                ([("add", 1), ("read", []), ("add", 2)], "lost-add", "^$"),
                ([("add", 1, "info"), ("read", [1]), ("read", []), ("add", 2)], "lost-add", "^$"),
                ([("read", []), ("add", 1)], "not-decided", "^$")):
            self.assertEqual(self.rules("set-full", in_turn(*steps)), rules, steps)
            self.assertRegex(self.notes, note)

    def test_a_blind_write_that_fits_nowhere(self):
        history = [operation("txn", 0, 2, [["w", "y", 1]]), operation("txn", 1, 3, [["r", "y", None], ["w", "y", 2]]),
                   operation("txn", 4, 5, [["r", "y", 2]])]
        self.assertEqual(self.rules("rw-register", history), "G-single-realtime")

    def test_too_many_orders_give_a_note(self):
        history = in_turn(*[("txn", [[f, "x", i]]) for i in range(1, 1000) for f in "wr"])
        for model, note in ("serializable", "may miss anomalies"), ("strict-serializable", "^$"):
            self.assertEqual(self.rules("rw-register", history, "--consistency-models", model), "")
            self.assertRegex(self.notes, note)

    def test_length_alone_hides_no_order_of_writes(self):
        steps = [("txn", [[f, i // 16, i]]) for i in range(1, 3000) for f in "wr"]
        self.assertEqual(self.rules("rw-register", in_turn(*steps), "--consistency-models", "serializable"), "")
        self.assertEqual(self.notes, "")
        steps += [("txn", [["w", "x", i], ["w", "y", i]]) for i in (1, 2)] + [("txn", [["r", "x", 1], ["r", "y", 2]])]
        self.assertEqual(self.rules("rw-register", in_turn(*steps), "--consistency-models", "serializable"), "G-single")

    def test_random_transactions(self):
        for seed in SEEDS:
            history = random_transactions(random.Random(seed))
            for model in ("read-atomic", *map("".join, itertools.product(("", "strong-", "strong-session-"),
                                                                         ("serializable", "snapshot-isolation")))):
                rules = self.rules("rw-register", history, "--consistency-models", model)
                self.assertEqual(not rules, right_transactions(history, model), (seed, model, rules))
                self.assertEqual(self.notes, "")

    def test_random_locks(self):
        for seed, owners in itertools.product(SEEDS, (False, True)):
            history = random_locking(random.Random(seed), owners)
            right = any(has_order(done, precedes, is_lock) for done in outcomes(history))
            self.assertEqual(not self.rules("mutex", history), right, (seed, owners))

    def test_many_clients_wait_for_a_lock(self):
        history = [operation("acquire", i, 100 + i) for i in range(40)]
        history += [operation("release", 100.1 + i, 100.2 + i, result="info") for i in range(39)]
        self.assertEqual(self.rules("mutex", history), "")
        self.assertEqual(self.rules("mutex", history[:-1]), "two-holders")

    def test_several_locks(self):
        self.assertEqual(self.rules("mutex", in_turn(("acquire", [1, None]), ("acquire", [2, None]))), "")
        self.assertEqual(self.rules("mutex", in_turn(("acquire", [1, None]), ("release", [2, None]))), "not-held")

    def test_banks(self):
        start = [("read", {0: 10, 1: 0}), ("transfer", {"from": 0, "to": 2, "amount": 3, "id": 1}, "info")]
        for read, rules, *flags in (
                ({0: 7, 2: 3}, ""), ([7, 0, 3], ""), ({0: 7}, "wrong-total"), ({0: 7, 9: 3}, "unknown-account"),
                ([11, -1], "negative-balance"), ([11, -1], "", "--allow-negative-balances"),
                ([10, None], "malformed-answer"), ([2**63 - 2, 2**63 - 2, 14], "wrong-total"),
                ([9, 0], "wrong-total", "--total-amount", "9")):
            self.assertEqual(self.rules("bank", in_turn(*start, ("read", read)), *flags), rules, read)
