"""The folder in which the sweep works, and what a command costs there."""

import dataclasses
import os
import pathlib
import re
import shutil
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]


class Failed(Exception):
    """A command did not do its job, so its cost says nothing."""


@dataclasses.dataclass
class Cost:
    work: float = 0  # CPU seconds, or instructions
    megabytes: float = 0  # the peak; never less than this script has
    written: int = 0  # bytes, by a member


@dataclasses.dataclass
class Row:
    name: str
    large: str  # what the input is at size 10
    measure: object  # (desk, size) -> Cost; size 1 is a usual input
    peer: tuple = ()  # its program, and (desk, size) -> Cost
    needs: str = ""  # a program


class Desk:
    def __init__(self, bellwether, folder, counts_instructions=False):
        self.bellwether = os.path.abspath(bellwether)
        self.folder = pathlib.Path(folder)
        self.counts_instructions = counts_instructions
        self.environment = os.environ | dict.fromkeys(("HOME", "XDG_CONFIG_HOME", "XDG_STATE_HOME"), str(folder))

    def has(self, name):
        return (self.folder / name).exists()

    def remove(self, name):
        shutil.rmtree(self.folder / name, ignore_errors=True)

    def file(self, name, lines):
        """Writes the lines, unless the file is there."""
        if not self.has(name):
            with open(self.folder / name, "w") as file:
                file.writelines(line + "\n" for line in lines)
        return name

    def run(self, *words, stdin=None, codes=(0,)):
        command = [str(word) for word in words]
        if self.counts_instructions:
            command = ["valgrind", "-q", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=counts",
                       *command]
        output = self.folder / "output"
        with open(self.folder / stdin if stdin else os.devnull) as source, open(output, "w") as sink:
            child = subprocess.Popen(command, cwd=self.folder, env=self.environment, stdin=source, stdout=sink,
                                     stderr=sink)
            _, status, usage = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
        if child.returncode not in codes:
            said = output.read_text(errors="replace")[-300:]
            raise Failed(f"`{' '.join(command)}` has ended with {child.returncode}: {said}")
        if self.counts_instructions:
            return Cost(int(re.search(r"^summary: (\d+)", (self.folder / "counts").read_text(), re.M)[1]))
        return Cost(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)

    def call(self, *words, **options):
        return self.run(self.bellwether, *words, **options)


def command(*words, codes=(0,)):
    """The measure of one call of bellwether. A word may be a function of the desk and the size."""
    return lambda desk, size: desk.call(*(one(desk, size) if callable(one) else one for one in words), codes=codes)


def filter_peer(program, *flags, file):
    return program, lambda desk, size: desk.run(program, *flags, file(desk, size))
