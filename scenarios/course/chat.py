"""A chat in which the first node numbers all lines, with one bug. Usage: chat.py NODE..."""
import os
import sys
from pathlib import Path

from link import KEYBOARD, receive, send

nodes = sys.argv[1:]
sequencer = nodes[0]
disk = Path("history")
history = disk.read_text().splitlines() if disk.exists() else []  # at the sequencer
pending: list[str] = []
shown = 0


def put_in_order(line: str) -> None:
    history.append(line)
    with disk.open("a") as file:
        print(line, file=file, flush=True)
        os.fsync(file)
    for node in nodes:
        send(node, f"line {len(history)} {line}")


def show(number: int, line: str) -> None:
    global shown
    if number == shown + 1:
        shown = number
        print(f"#{number} {line}")
        if line in pending:
            pending.remove(line)


while True:
    send(sequencer, f"since {shown}")
    for line in pending:
        send(sequencer, f"say {line}")
    for sender, text in receive(1):
        kind, _, rest = text.partition(" ")
        if sender == KEYBOARD:
            pending.append(text)
            send(sequencer, f"say {text}")
        elif kind == "say":
            put_in_order(rest)
        elif kind == "since":
            for index in range(int(rest), len(history)):
                send(sender, f"line {index + 1} {history[index]}")
        elif kind == "line":
            number, line = rest.split(" ", 1)
            show(int(number), line)
