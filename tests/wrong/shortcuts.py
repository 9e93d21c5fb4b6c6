"""The cells of shortcut_system.py."""
import itertools

from systems import COMMANDS, SystemCell

RULES = {
    "invents-values": {"broadcast": "unsent-message", "g-set": "unsent-element", "kafka": "unsent-message",
                       "txn-list-append": "unwritten-value|internal", "txn-rw-register": "unwritten-value|internal"},
    "invents-offsets": {"kafka": "uncommitted-offset"},
    "forgets-commits": {"kafka": "lost-commit"},
}


class ShortcutCell(SystemCell):
    system = "shortcut_system.py"


class UnfinishedWriteCell(ShortcutCell):
    """Only a file can have a disk that takes time, and `maelstrom test` has no power loss."""

    def __init__(self, command, seed):
        super().__init__("g-set", "acknowledges-unfinished-write", command, "program", "lost-add", seed)
        self.keys = {"disk": {"latency": "100ms"}}
        self.fault = {"every": "1500ms", "until": "24s", "power_off": "n1", "for": "100ms"}


def cells(seed):
    for way, workloads in RULES.items():
        for (workload, wanted), (command, kind) in itertools.product(workloads.items(), COMMANDS):
            yield ShortcutCell(workload, way, command, kind, wanted, seed)
    for command in ("run", "fuzz", "grade"):
        yield UnfinishedWriteCell(command, seed)
