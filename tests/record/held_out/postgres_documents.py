"""g-set on a table of the primary. Each element comes with a document of 200 kB."""

import io
import os
import socket

from adapter import Body, serve
from postgres import exchange

idle: list[io.BufferedRWPair] = []


def connect() -> io.BufferedRWPair:
    link = socket.create_connection(("n1", 5432), timeout=1).makefile("rwb")
    exchange(link, b"", b"\0\3\0\0user\0node\0database\0postgres\0\0")
    exchange(link, b"Q", b"create table if not exists elements (element int, document text)\0")
    return link


def handle(request: Body) -> Body:
    reads = request["type"] == "read"
    insert = f"insert into elements values ({request.get('element')}, '{os.urandom(100_000).hex()}')"
    query = "select element from elements" if reads else insert
    link = idle.pop() if idle else connect()
    rows = exchange(link, b"Q", query.encode() + b"\0")
    idle.append(link)
    return {"value": rows} if reads else {}


serve(handle)
