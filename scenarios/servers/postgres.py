"""g-set on a table of the primary, by PostgreSQL's simple query protocol."""

import io
import os
import socket

from adapter import Body, connections, serve


def exchange(link: io.BufferedRWPair, kind: bytes, content: bytes) -> list[int]:
    """Sends a message, and returns the numbers in the rows of the answer."""
    link.write(kind + (len(content) + 4).to_bytes(4) + content)
    link.flush()
    rows: list[int] = []
    while head := link.read(5):
        content = link.read(int.from_bytes(head[1:]) - 4)
        match head[:1]:
            case b"D":
                rows.append(int(content[6:]))
            case b"E":
                raise OSError(content.replace(b"\0", b" ").decode())
            case b"Z":
                return rows
    raise OSError("closed")


def connect() -> io.BufferedRWPair:
    link = socket.create_connection(("n1", 5432), timeout=1).makefile("rwb")
    exchange(link, b"", b"\0\3\0\0user\0node\0database\0postgres\0\0")
    exchange(link, b"Q", b"create table if not exists elements (element int)\0")
    exchange(link, b"Q", f"set synchronous_commit = {os.environ.get('COMMIT', 'on')}\0".encode())
    return link


def handle(request: Body) -> Body:
    reads = request["type"] == "read"
    query = "select element from elements" if reads else f"insert into elements values ({request['element']})"
    link = connections().pop("primary", None) or connect()
    rows = exchange(link, b"Q", query.encode() + b"\0")
    connections()["primary"] = link
    return {"value": rows} if reads else {}


if __name__ == "__main__":
    serve(handle, concurrent=True)
