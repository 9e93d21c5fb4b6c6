"""g-set on a space of the master, by Tarantool's text console."""

import socket

from adapter import Body, serve


def call(lua: str) -> list[int]:
    """Returns the numbers in the result."""
    with socket.create_connection(("n1", 3302), timeout=2) as link:
        link.sendall(f"{lua}\n".encode())
        numbers: list[int] = []
        for line in link.makefile():
            if line.startswith("- error"):
                raise OSError(line)
            if line == "...\n":
                return numbers
            if (word := line.strip("- []\n")).isdigit():
                numbers.append(int(word))
    raise OSError("closed")


def handle(request: Body) -> Body:
    if request["type"] == "add":
        call(f"box.space.set:replace{{{request['element']}}}")
        return {}
    # A select also sees rows that still wait for their quorum. A write behind them succeeds only if they do.
    return {"value": call("local rows = box.space.set:select() box.space.set:replace{2^40, 'barrier'} return rows")}


serve(handle)
