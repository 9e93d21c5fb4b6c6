"""Reads the patches of this directory."""

import dataclasses
import pathlib
import re

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent


@dataclasses.dataclass
class Mutant:
    path: pathlib.Path
    noticed_by: set  # the invariants and expectations whose failure counts; none: any
    caught_by: list  # tests: `fuzz`, `check`, or a file under scenarios/

    @property
    def name(self):
        return self.path.stem


def read(path):
    head = path.read_text(encoding="utf-8-sig").split("\n---")[0]

    def listed(key):
        lines = re.findall(rf"^# {key}:(.*)$", head, re.M)
        return " ".join(lines).replace(",", " ").split()

    return Mutant(path, set(listed("noticed by")), listed("caught by"))


def all_mutants():
    return [read(path) for path in sorted(HERE.glob("*.patch"))]
