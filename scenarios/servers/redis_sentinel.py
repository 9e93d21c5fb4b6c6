"""g-set on the Redis that this node's Sentinel names as the master."""

import socket
from typing import Any, BinaryIO

from adapter import Body, connections, serve


def read(stream: BinaryIO) -> Any:
    line = stream.readline().decode().strip()
    if line[:1] in ("-", ""):
        raise OSError(line or "closed")
    if line[0] == "*":
        return [read(stream) for _ in range(int(line[1:]))]
    return read(stream) if line[0] == "$" else line


def call(host: str, port: str, command: str) -> Any:
    """A connection is used again only if its last command succeeded."""
    link = connections().pop(f"{host}:{port}", None) or socket.create_connection((host, int(port)), timeout=2)
    link.sendall(f"{command}\r\n".encode())
    result = read(link.makefile("rb"))
    connections()[f"{host}:{port}"] = link
    return result


def handle(request: Body) -> Body:
    host, port = call("127.0.0.1", "26379", "SENTINEL get-master-addr-by-name main")
    if request["type"] == "read":
        return {"value": [int(element) for element in call(host, port, "SMEMBERS set")]}
    call(host, port, f"SADD set {request['element']}")
    return {}


serve(handle, concurrent=True)
