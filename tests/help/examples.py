"""Reads the examples from the --help of every command."""

import re
import subprocess
from dataclasses import dataclass


@dataclass(frozen=True)
class Example:
    command: str  # whose help has it, as in "maelstrom test"
    line: str  # for a shell


def subcommands_in(text):
    if not re.search(r"^.*\[OPTIONS\] SUBCOMMAND", text, re.M):
        return []
    return re.findall(r"^  ([a-z][\w-]*)  ", text, re.M)


def lines_in(text):
    """The indented lines below "Examples:". Two spaces separate a command from its description."""
    blocks = re.findall(r"^Example.*:\n((?:  .*\n)+)", text, re.M)
    lines = [line.strip().split("  ")[0] for line in "".join(blocks).splitlines()]
    return [line for line in lines if not line.startswith("#")]


def all_examples(*words):
    text = subprocess.check_output(["bellwether", *words, "--help"], text=True)
    command = " ".join(words)
    examples = [Example(command, line) for line in lines_in(text)]
    for name in subcommands_in(text):
        examples += all_examples(*words, name)
    if not examples:
        raise SystemExit(f"FAILED: `bellwether {command} --help` has no example")
    return examples
