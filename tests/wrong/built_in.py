"""The cells of the built-in protocol, whose ways to be wrong are mutants."""
import os

from cell import HERE, Cell

SCENARIOS = HERE.parents[1] / "scenarios"
# By way: the mutant, a scenario that shows it, and the rules.
WAYS = {
    "loses-last-write": ("ack-at-order", "regress/state-over-tail.yaml", "durability"),
    "idle": ("leader-stalls", "amnesia-leader.yaml", "progress|liveness"),
    "halts-after-removal": ("recovering-member-counted", "regress/remove-during-recovery.yaml",
                            "liveness|membership"),
}


class BuiltInCell(Cell):
    def __init__(self, way, command, mutants):
        self.way, self.command, self.mutants = way, command, mutants
        self.name = f"built-in {way} {command}"
        self.mutant, self.scenario, self.wanted = WAYS[way]

    def program(self, bellwether):
        return self.mutants

    def environment(self, way):
        return os.environ if way == "right" else os.environ | {"MUTANT": self.mutant}

    def search(self):
        # A mutant may break several rules, so the first failure need not be of the wanted one.
        return ["fuzz", "--runs", 3000, "--first", "--keep", 3, "-j", 1, "--json"]

    def prepare(self, bellwether, directory):
        if self.command == "saved":
            self.save_failure(bellwether, self.way, self.search(), directory)

    def words(self, way, directory):
        if self.command == "fuzz":
            return [*self.search(), "--no-shrink"]
        return ["run", "found/saved.yaml" if self.command == "saved" else SCENARIOS / self.scenario, "--json"]


def cells(mutants):
    return [BuiltInCell(way, command, mutants) for way in WAYS for command in ("run", "fuzz", "saved")]
