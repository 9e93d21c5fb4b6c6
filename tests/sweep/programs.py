"""Rows for users' own nodes, programs and servers."""

import shutil
import sys

from desk import ROOT, Row, command
from runs import scenario, trace_of

PROGRAMS = ROOT / "scenarios/programs"


def test(name, program, workload, seconds, rate=10):
    """`program` and `seconds` are functions of the size."""
    return scenario(name, lambda size: {
        "duration": f"{seconds(size) + 15}s", "program": program(size),
        "workload": [{"test": workload, "rate": f"{rate}/s"}], "faults": [{"at": "5s", "isolate": "n1", "for": "2s"}]})


def compiled(file, source, name, *flags):
    """The file of a scenario, whose program is built first."""
    def with_program(desk, size):
        if not desk.has(name):
            desk.run("g++", "-std=c++20", "-O1", f"-I{ROOT}/net/include", *flags, ROOT / source, "-o", name)
        return file(desk, size)
    return with_program


SHARED = compiled(test("shared", lambda _: "./raft.so", "lin-kv", lambda size: 30 * size),
                  "tools/examples/nodes/raft.cpp", "raft.so", "-shared", "-fPIC", "-fvisibility=hidden")
NATIVE = compiled(test("native", lambda _: "./ids", "unique-ids", lambda size: 10 * size, 200),
                  "scenarios/programs/unique_ids.cpp", "ids")
PYTHON = test("python", lambda _: f"{sys.executable} -B {PROGRAMS}/broadcast.py", "broadcast", lambda size: 30 * size)
MAPS = test("maps", lambda size: f"{sys.executable} {ROOT}/tests/sweep/gossip.py {1000 * size}", "echo", lambda _: 2, 2)


def server(name):
    return lambda desk, size: desk.call("run", ROOT / f"scenarios/servers/{name}.yaml", "--set", "faults=[]", "--set",
                                        f"duration={8 + 5 * size}s", "--set", f"workload.0.stop={3 + 5 * size}s")


def grade(desk, size):
    for student in range(2 * size):
        folder = desk.folder / f"class-{size}/s{student}"
        folder.mkdir(parents=True, exist_ok=True)
        for file in ("broadcast.py", "broadcast_once.py")[student % 2], "node.py":
            shutil.copy(PROGRAMS / file, folder)
    rubric = desk.file("rubric.yml", [f"- {{scenario: {PROGRAMS}/broadcast.yaml, seeds: 1..1, points: 1}}"])
    return desk.call("grade", rubric, f"class-{size}", "-j", 1, "--report", "grades.html", codes=(1,))


ROWS = [
    Row("shared object", "Raft, 300 s", command("run", SHARED), needs="g++"),
    Row("shared object, --report", "the same", command("run", SHARED, "--report", "out"), needs="g++"),
    Row("shared object, logs", "its trace", command("logs", trace_of(SHARED)), needs="g++"),
    Row("program, C++", "20,000 requests", command("run", NATIVE), needs="g++"),
    Row("program, Python", "broadcast, 300 s", command("run", PYTHON)),
    Row("program, --store", "the same", command("run", PYTHON, "--store", lambda _, size: f"store-{size}")),
    Row("program, debug", "at 100 s", command("debug", lambda desk, _: PYTHON(desk, 10), "--at",
                                              lambda _, size: f"{10 * size}s", codes=(0, 1))),
    Row("program, maps", "10,000 keys", command("run", MAPS)),
    Row("program, view of maps", "its trace", command("view", trace_of(MAPS), "-o", "out")),
    Row("maelstrom test", "Raft, 100 s",
        command("maelstrom", "test", "-w", "lin-kv", "--node-count", 3, "--time-limit", lambda _, size: 10 * size,
                "--bin", sys.executable, "--", "-B", PROGRAMS / "raft.py")),
    Row("server, etcd", "50 s of load", server("etcd"), needs="etcd"),
    Row("server, Redis", "50 s of load", server("redis-sentinel"), needs="redis-server"),
    Row("grade", "20 submissions", grade),
]
