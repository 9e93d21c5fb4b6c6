"""Submits ten events a second to a member, whether or not it answers, and measures how long they wait.

Prints a summary, and writes all waits and the leaders that the member followed to measured.json.
"""

import argparse
import json
import socket
import statistics
import threading
import time
from pathlib import Path

CLIENT_PORT = 8888
PER_SECOND = 10
WARM_UP = 2  # seconds that are not measured

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("host")
parser.add_argument("--seconds", type=int, default=90)
parser.add_argument("--size", type=int, default=100, help="of an event, in bytes")
options = parser.parse_args()

start = time.monotonic() + WARM_UP
acked: dict[int, float] = {}
leaders: list[str | None] = []  # one sample for each event
epochs: list[int] = []


def connect() -> socket.socket:
    connection = socket.create_connection((options.host, CLIENT_PORT))
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    threading.Thread(target=read_answers, args=[connection], daemon=True).start()
    return connection


def read_answers(connection: socket.socket) -> None:
    for answer in map(json.loads, connection.makefile()):
        if answer["type"] == "ACK":
            acked[answer["request"]] = time.monotonic()
        elif answer["type"] != "REJECT":
            leaders.append(answer["leader"])
            epochs.append(answer["epoch"])


events = connect()
status = connect()
sent: dict[int, float] = {}
for number in range((WARM_UP + options.seconds) * PER_SECOND):
    due = start + (number / PER_SECOND - WARM_UP)
    if due >= start:
        sent[number] = due
        status.sendall(b'{"type":"STATUS"}\n')
    request = {"type": "SUBMIT_EVENT", "request": number, "event": {"payload": "x" * options.size}}
    events.sendall(json.dumps(request).encode() + b"\n")
    time.sleep(max(0, due + 1 / PER_SECOND - time.monotonic()))

waits = [acked.get(number, time.monotonic()) - due for number, due in sent.items()]
new_epochs = max(epochs) - epochs[0]
Path("measured.json").write_text(json.dumps({"epochs": new_epochs, "leaders": leaders, "waits": waits}))
print(f"measured {new_epochs} new epochs; {sum(wait > 1 for wait in waits)} of {len(waits)} events waited over 1 s; "
      f"median {statistics.median(waits):.3f} s, longest {max(waits):.3f} s")
