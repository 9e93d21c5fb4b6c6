"""Rows for scenarios of the built-in protocol, and for the readers of their traces."""

import json

from desk import ROOT, Row, command, filter_peer


def scenario(name, keys):
    """`keys` gives the keys of the file for a size."""
    return lambda desk, size: desk.file(f"{name}-{size}.yaml", [json.dumps({"version": 1, "nodes": 3} | keys(size))])


def trace_of(file):
    def trace(desk, size):
        name = file(desk, size) + ".jsonl"
        if not desk.has(name):
            desk.call("run", file(desk, size), "--trace", name, codes=(0, 1))
        return name
    return trace


def seconds(size):
    return round(60 * size)


def last_second(_, size):
    return f"{seconds(size) - 1}s"


def faults_in_turn(count):
    return [{"at": f"{5 + 5 * i}s", ("crash", "isolate", "pause")[i % 3]: f"n{1 + i // 3 % 3}", "for": "2s"}
            for i in range(count)]


LOAD = [{"submit": "20/s", "from": "all", "start": "2s", "chain": 3}]
BUSY = scenario("busy", lambda size: {"duration": f"{seconds(size)}s", "nodes": 5, "workload": LOAD,
                                      "faults": [{"at": "12s", "crash": "leader", "for": "2s"}]})
SPLIT = scenario("split", lambda size: {
    "duration": f"{seconds(size)}s", "nodes": 5, "group": {"quorum": "none"}, "workload": LOAD,
    "faults": [{"at": f"{seconds(size) - 40}s", "partition": [["n1", "n2"], ["n3", "n4", "n5"]], "for": "12s"}]})
FAULTS = scenario("faults", lambda size: {"duration": f"{round(1500 * size) + 30}s", "workload": [{"submit": "1/s"}],
                                          "faults": faults_in_turn(round(300 * size))})
# A node that starts or leads goes through its log. Without a load, that stays short.
IDLE_FAULTS = scenario("idle-faults", lambda size: {"duration": f"{round(1500 * size) + 30}s",
                                                    "group": {"snapshot_every": 10},
                                                    "faults": faults_in_turn(round(300 * size))})
WIDE = scenario("wide", lambda size: {"duration": "4s", "nodes": round(30 * size ** 0.5)})
LISTED = scenario("listed", lambda size: {
    "duration": f"{round(20 * size) + 5}s",
    "workload": [{"event": f"e{i}", "from": f"n{1 + i % 3}", "at": f"{2000 + 20 * i}ms"}
                 for i in range(round(1000 * size))]})
KEYS = scenario("keys", lambda size: {"duration": f"{seconds(size)}s",
                                      "workload": [{"submit": "40/s", "start": "2s", "kv_keys": round(1000 * size)}]})
TRACE = trace_of(BUSY)
REPRINT = filter_peer("jq", "-c", ".", file=TRACE)
SELECT = filter_peer("jq", "-c", 'select(.kind == "role")', file=TRACE)


def study(desk, size):
    return desk.call("run", ROOT / "scenarios/studies/phi-threshold.yaml", "--seeds", f"1..{30 * size}", "-j", 1,
                     "--report", "study.html", "--csv", f"study-{size}.csv")


def study_table(desk, size):
    if not desk.has(f"study-{size}.csv"):
        study(desk, size)
    return f"study-{size}.csv"


ROWS = [
    Row("run", "ten minutes, 5 nodes", command("run", BUSY)),
    Row("run --trace", "the same", command("run", BUSY, "--trace", "out")),
    Row("run --report", "the same", command("run", BUSY, "--report", "out")),
    Row("run, faults", "3,000 faults", command("run", IDLE_FAULTS)),
    Row("run, faults under load", "the same", command("run", FAULTS)),
    Row("run, key-value store", "10,000 keys", command("run", KEYS)),
    Row("run, listed events", "10,000 events", command("run", LISTED)),
    Row("validate", "the same", command("validate", LISTED)),
    Row("run, a failure", "ten minutes", command("run", SPLIT, "--report", "out", codes=(1,))),
    Row("explain", "the same", command("explain", SPLIT, codes=(1,))),
    Row("shrink", "the same", command("shrink", SPLIT, "-j", 1, "-o", "out", codes=(1,))),
    Row("logs", "ten minutes", command("logs", TRACE), REPRINT),
    Row("logs --kinds", "the same", command("logs", TRACE, "--kinds", "role"), SELECT),
    Row("logs --from", "its last second", command("logs", TRACE, "--columns", "--from", last_second), SELECT),
    Row("export, perfetto", "ten minutes", command("export", TRACE, "--to", "perfetto"), REPRINT),
    Row("export, shiviz", "the same", command("export", TRACE, "--to", "shiviz"), REPRINT),
    Row("export, mermaid", "its last second", command("export", TRACE, "--to", "mermaid", "--from", last_second)),
    Row("view", "ten minutes", command("view", TRACE, "-o", "out"), filter_peer("gzip", "-4c", file=TRACE)),
    Row("view, nodes", "95 nodes", command("view", trace_of(WIDE), "-o", "out")),
    Row("view, listed events", "10,000 events", command("view", trace_of(LISTED), "-o", "out")),
    Row("diff", "ten minutes, equal", command("diff", TRACE, TRACE)),
    Row("study", "2,100 runs", study),
    Row("compare", "its table", command("compare", study_table, codes=(0, 1))),
    Row("fuzz", "2,000 runs", command("fuzz", "--seed", 1, "-j", 1, "--runs", lambda _, size: 200 * size)),
    Row("check", "300,000 states",
        command("check", "--crashes", 1, "-j", 1, "--max-states", lambda _, size: 30_000 * size)),
]
