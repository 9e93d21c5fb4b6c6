"""total-order and lin-kv on this node's `bellwether node`, by its client API."""

import contextlib
import json
import socket
import sys

from adapter import NAME, Body, connections, error, send, serve

next_seq, delivered = 1, 0


def call(request: Body) -> Body:
    """After an error the next call connects anew, so no late answer is taken for its own."""
    link = connections().pop("node", None) or socket.create_connection((NAME, 8888), timeout=2)
    link.sendall(json.dumps(request).encode() + b"\n")
    line = b""
    while not line.endswith(b"\n"):
        if not (more := link.recv(1 << 20)):
            raise OSError("closed")
        line += more
    connections()["node"] = link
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


def operate(request: Body) -> Body:
    names = {"key": "key", "value": "value", "from": "old", "to": "value"}
    kind = {"read": "KV_GET", "write": "KV_PUT", "cas": "KV_CAS"}[request["type"]]
    return call({"type": kind} | {ours: json.dumps(request[name]) for name, ours in names.items() if name in request})


def handle(request: Body) -> Body:
    is_event = "event" in request
    answer = call({"type": "SUBMIT_EVENT", "event": {"payload": request["event"]}}) if is_event else operate(request)
    if answer["type"] != "ACK":
        return error(0 if "uncertain" in answer else 11, answer["reason"])
    if is_event or answer["ok"]:
        return {"value": json.loads(answer["value"])} if "value" in answer else {}
    return error(20, "no key") if answer["value"] is None else error(22, "another value")


serve(handle, None if "lin-kv" in sys.argv else report_deliveries, concurrent=True)
