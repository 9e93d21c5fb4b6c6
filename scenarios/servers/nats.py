"""g-set on a JetStream stream with three replicas. Each element is a message with a subject of its own."""

import itertools
import json
import socket
import time

from adapter import NAME, Body, serve

STREAM = {"name": "set", "subjects": ["set.*"], "num_replicas": 3}
numbers = itertools.count(time.time_ns())
stream_exists = False


def call(subject: str, body: Body) -> Body:
    inbox, text = f"{NAME}.{next(numbers)}", json.dumps(body)
    with socket.create_connection(("127.0.0.1", 4222), timeout=1) as link:
        link.sendall(f"CONNECT {{}}\r\nSUB {inbox} 1\r\nPUB {subject} {inbox} {len(text)}\r\n{text}\r\n".encode())
        answer = next((json.loads(line) for line in link.makefile() if line.startswith("{")), {"error": "closed"})
    if "error" in answer:
        raise OSError(answer["error"])
    return dict(answer)


def handle(request: Body) -> Body:
    global stream_exists
    stream_exists = stream_exists or bool(call("$JS.API.STREAM.CREATE.set", STREAM))
    if request["type"] == "read":
        state = call("$JS.API.STREAM.INFO.set", {"subjects_filter": "set.*"})["state"]
        return {"value": [int(subject.removeprefix("set.")) for subject in state.get("subjects", [])]}
    call(f"set.{request['element']}", {})
    return {}


serve(handle, concurrent=True)
