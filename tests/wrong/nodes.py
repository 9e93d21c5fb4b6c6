"""The cells of node.cpp, as a shared object and as a program."""
import functools
import json
import pathlib
import subprocess
import tempfile
import threading

from cell import HERE, NOTHING_TESTED, Cell

BUILD = tempfile.TemporaryDirectory(prefix="wrong-node-")
BUILDING = threading.Lock()
COPIED = "monitor.end.copied"
UNTESTED = f"expect judged|{NOTHING_TESTED}"
# A program has no monitor, so it can fail only by its own requirement, or because nothing judges it.
RULES = {
    "object": {"loses-last-write": COPIED, "idle": UNTESTED, "stops-reporting": COPIED, "swallows": "program-ended",
               "monitor-swallows": "monitor.low", "halts-after-restart": COPIED, "shares-a-global": COPIED},
    "program": {"loses-last-write": UNTESTED, "idle": UNTESTED, "swallows": "program-ended"},
}
FAULTS = [{"at": "1s", "crash": "n2", "for": "1s"}, {"at": "2500ms", "isolate": "n3", "for": "1s"}]


@functools.cache
def build():
    for words in (["-std=c++20", "-fPIC", "-I", HERE.parents[1] / "net/include", "-c", HERE / "node.cpp"],
                  ["-shared", "node.o", "-o", "node.so"], ["node.o", "-o", "node"]):
        subprocess.run(["c++", *words], cwd=BUILD.name, check=True)
    return pathlib.Path(BUILD.name)


class NodeCell(Cell):
    def __init__(self, way, command, kind, seed):
        self.way, self.command, self.kind, self.seed = way, command, kind, seed
        self.name = f"node {way} {command} {kind}"
        self.wanted = RULES[kind][way]

    def node(self, way, kind):
        with BUILDING:
            return f"{build() / ('node.so' if kind == 'object' else 'node')} {way}"

    def write(self, directory):
        scenario = {"version": 1, "duration": "20s", "nodes": 3, "seed": self.seed, "faults": FAULTS,
                    "program": self.node("right", "object"), "expect": {"judged": [COPIED]}}
        (directory / "test.yaml").write_text(json.dumps(scenario))

    def search(self, node):
        return ["fuzz", "test.yaml", "--program", node, "--seed", self.seed, "--runs", 100, "--json"]

    def prepare(self, bellwether, directory):
        """Nodes that give a rule no case must fail the file of another way."""
        self.write(directory)
        if self.command == "saved":
            way = "loses-last-write" if self.wanted == UNTESTED else self.way
            self.save_failure(bellwether, way, self.search(self.node(way, "object")), directory)

    def words(self, way, directory):
        node = self.node(way, "object" if way == "right" else self.kind)
        if self.command == "fuzz":
            return [*self.search(node), "--no-shrink"]
        return ["run", "found/saved.yaml" if self.command == "saved" else "test.yaml", "--program", node, "--json"]


def cells(seed):
    return [NodeCell(way, command, kind, seed)
            for kind, ways in RULES.items() for way in ways for command in ("run", "fuzz", "saved")]
