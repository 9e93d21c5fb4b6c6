"""Writes a copy of core/ that has all mutants, each behind a switch, and switches.cpp, which sets the switches.

usage: combine.py DIRECTORY

The body of a function that a patch changes becomes `if (mutant_NAME) { the changed body } else { the body }`.
"""

import collections
import pathlib
import re
import subprocess
import sys
import tempfile

from mutant import ROOT, all_mutants

COMMENT = r"//[^\n]*|/\*.*?\*/"
STRING = r'"(?:\\.|[^"\\])*"'
CHARACTER = r"(?<!\w)'(?:\\.|[^'\\])'"
TOKEN = re.compile("|".join([COMMENT, STRING, CHARACTER, "[{}]"]), re.S)
BEFORE_BODY = (") ", "const ", "noexcept ", "override ", "} ")  # as clang-format writes a function


def split(text):
    """The parts of a source. Those with an odd index are the bodies of functions, without their braces."""
    cuts = [0]
    depth = 0
    for token in TOKEN.finditer(text):
        if token[0] == "{" and depth > 0:
            depth += 1
        elif token[0] == "{" and text.endswith(BEFORE_BODY, 0, token.start()):
            cuts.append(token.end())
            depth = 1
        elif token[0] == "}" and depth > 0:
            depth -= 1
            if depth == 0:
                cuts.append(token.start())
    return [text[begin:end] for begin, end in zip(cuts, [*cuts[1:], None], strict=True)]


def declarations(parts):
    return [re.sub(COMMENT, "", part, flags=re.S).split() for part in parts[::2]]


def patched(mutant, sources):
    """The new text of each file that the mutant changes."""
    patch = mutant.path.read_text()
    files = set(re.findall(r"^\+\+\+ b/(\S+)", patch, re.M))
    if not files or not files <= sources.keys():
        sys.exit(f"{mutant.path}: a mutant changes existing sources of core/ only; write it with `git diff core`")
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        for file in files:
            write(folder / file, sources[file])
        command = ["patch", "-p1", "--force", "--fuzz=0", "--reject-file=-", "-d", folder]
        done = subprocess.run(command, input=patch, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            sys.exit(f"{mutant.path}: does not apply; adapt it and keep its rule\n{done.stdout}{done.stderr}")
        return {file: (folder / file).read_text() for file in files}


def switch_of(mutant):
    return "mutant_" + re.sub(r"\W", "_", mutant.name)


def combined(text, versions):
    """One source with all of its `versions`, which are pairs of a mutant and its text."""
    parts = split(text)
    branches = collections.defaultdict(str)
    head = ""
    for mutant, version in versions:
        changed = split(version)
        if declarations(changed) != declarations(parts):
            sys.exit(f"{mutant.path}: a mutant changes only the bodies of functions; move the change into one")
        head += f"extern const bool {switch_of(mutant)};\n"
        for index in range(1, len(parts), 2):
            if changed[index] != parts[index]:
                branches[index] += f"if ({switch_of(mutant)}) [[unlikely]] {{{changed[index]}}} else "
    for index, others in branches.items():
        parts[index] = f"{others}{{{parts[index]}}}"
    return head + "".join(parts)


def switches(mutants):
    lines = ['#include "tests/mutants/chosen.hpp"']
    lines += [f'extern const bool {switch_of(mutant)} = is_chosen("{mutant.name}");' for mutant in mutants]
    return "\n".join(lines) + "\n"


def write(path, text):
    """An unchanged file keeps its date, so that it is not compiled again."""
    if not path.exists() or path.read_text() != text:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)


def main(folder):
    sources = {str(path.relative_to(ROOT)): path.read_text() for path in ROOT.glob("core/**/*.[ch]pp")}
    mutants = all_mutants()
    versions = collections.defaultdict(list)
    for mutant in mutants:
        for file, text in patched(mutant, sources).items():
            versions[file].append((mutant, text))
    for file, text in sources.items():
        write(folder / file, combined(text, versions[file]))
    write(folder / "switches.cpp", switches(mutants))


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1])) if len(sys.argv) == 2 else __doc__)
