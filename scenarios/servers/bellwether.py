"""total-order on this node's `bellwether node`, by its client API."""

import contextlib
import json
import socket

from adapter import Body, error, send, serve

next_seq, delivered = 1, 0


def call(request: Body) -> Body:
    with socket.create_connection((socket.gethostname(), 8888), timeout=2) as link:
        link.sendall(json.dumps(request).encode() + b"\n")
        line = link.makefile().readline()
    if not line.endswith("\n"):
        raise OSError("closed")
    return dict(json.loads(line))


def report_deliveries() -> None:
    """The judge counts only the events of clients, while the group also orders its own."""
    global next_seq, delivered
    with contextlib.suppress(OSError):
        for event in call({"type": "TAIL", "from": next_seq}).get("events", []):
            next_seq = event["seq"] + 1
            if event["type"] == "message":
                delivered += 1
                send("judge", {"type": "deliver", "event": event["payload"], "seq": delivered})


def handle(request: Body) -> Body:
    answer = call({"type": "SUBMIT_EVENT", "event": {"payload": request["event"]}})
    return {} if answer["type"] == "ACK" else error(11 if answer["type"] == "REJECT" else 0, answer["reason"])


serve(handle, report_deliveries)
