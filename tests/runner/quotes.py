"""Output that the manual quotes. A quoted line is a part of a printed one, and may end with " ..."."""

import difflib
import re

NUMBER = r"[0-9a-f]{16,}|\d+(?:[.,]\d+)*"  # or a digest
LEAST_SIMILARITY = 0.7


def quoted_part(line):
    """Without the program's path, which depends on where the page runs."""
    return re.sub(r" *repeat: \S*/", "", line).removesuffix(" ...")


def with_any_numbers(text):
    """A pattern for this text with other numbers, and other padding between them."""
    pieces = (" +".join(map(re.escape, re.split(" +", piece))) for piece in re.split(NUMBER, text))
    return f"(?:{NUMBER})".join(pieces)


def updated(line, output):
    """The line as `output` has it now, or None if nothing there is like it."""
    part = quoted_part(line)
    if part in output:
        return line
    found = difflib.get_close_matches(part, re.findall(with_any_numbers(part), output), 1, 0)
    found = found or difflib.get_close_matches(part, output.splitlines(), 1, LEAST_SIMILARITY)
    return line.replace(part, found[0]) if found else None
