"""g-set on this node's Redis."""
import socket

from adapter import serve


def handle(request):
    reads = request["type"] == "read"
    with socket.create_connection(("127.0.0.1", 6379), timeout=1) as link, link.makefile() as answer:
        link.sendall(b"SMEMBERS set\r\n" if reads else b"SADD set %d\r\n" % request["element"])
        head = answer.readline()
        if not head.startswith("*" if reads else ":"):
            raise OSError(head)
        lines = [answer.readline() for _ in range(2 * int(head[1:]) if reads else 0)]
    return {"value": [int(line) for line in lines[1::2]]} if reads else {}


serve(handle, concurrent=True)
