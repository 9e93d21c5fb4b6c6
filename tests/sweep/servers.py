"""A live member of a group of one, and etcd as its peer. Both listen on loopback only."""

import base64
import contextlib
import functools
import http.client
import json
import pathlib
import re
import socket
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from desk import Cost, Failed
from support.lab import Wrong, require, until

PATIENCE = 120  # seconds


@functools.cache
def ports_of(data):
    """Two free ones, which stay with this data directory."""
    with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
        return one.getsockname()[1], other.getsockname()[1]


class Server(contextlib.AbstractContextManager):
    def __init__(self, desk, http_port, *words):
        self.http_port = http_port
        self.log = desk.folder / "server.log"
        with open(self.log, "w") as log:
            self.process = subprocess.Popen([str(word) for word in words], cwd=desk.folder, env=desk.environment,
                                            stdout=log, stderr=log)
        self.wait_until(self.is_healthy)

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()

    def wait_until(self, condition):
        def holds():
            result = condition()
            require(result or self.process.poll() is None, "it has ended")
            return result
        try:
            until(holds, PATIENCE)
        except Wrong as wrong:
            self.__exit__()
            raise Failed(f"{self.process.args[0]} did not get ready: {self.log.read_text()[-300:]}") from wrong

    def web(self):
        return contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.http_port, timeout=PATIENCE))

    def get(self, path):
        with self.web() as web:
            web.request("GET", path)
            answer = web.getresponse()
            answer.read()
            return answer.status

    def is_healthy(self):
        with contextlib.suppress(OSError):
            return self.get("/health") == 200

    def cost(self):
        """Since its start."""
        def figure(file, name):
            return int(re.search(name + r":\s*(\d+)", pathlib.Path(f"/proc/{self.process.pid}/{file}").read_text())[1])
        cpu_clock = ~self.process.pid << 3 | 2  # what clock_getcpuclockid() gives
        return Cost(time.clock_gettime(cpu_clock), figure("status", "VmHWM") / 1024, figure("io", "wchar"))

    def cost_of(self, job):
        """Of the server and the job together. The job returns its own cost, if it is a command."""
        before = self.cost()
        client = job() or Cost()
        self.rest()
        after = self.cost()
        return Cost(client.work + after.work - before.work, max(client.megabytes, after.megabytes),
                    after.written - before.written)

    def rest(self):
        """Waits until it has written its snapshot."""
        def is_idle():
            before = self.cost().written
            time.sleep(0.3)
            return self.cost().written - before < 100_000
        self.wait_until(is_idle)


class Member(Server):
    def __init__(self, desk, data, *flags):
        self.port, http_port = ports_of(data)
        self.address = f"127.0.0.1:{self.port}"
        super().__init__(desk, http_port, desk.bellwether, "node", "--tcp-port", self.port, "--http", http_port,
                         "--data", data, "--discovery", "seeds", *(flags or ("--seed", self.address)))

    def ask(self, requests):
        """One after the other, by the client API. Returns the last answer."""
        with socket.create_connection(("127.0.0.1", self.port)) as link, link.makefile() as lines:
            for request in requests:
                link.sendall(json.dumps(request).encode() + b"\n")
                answer = json.loads(lines.readline())
                if answer["type"] in ("ERROR", "REJECT"):
                    raise Failed(f"{request} has the answer {answer}")
        return answer

    def follow_feed(self, last):
        with self.web() as web:
            web.request("GET", "/tail?from=1")
            stream, seen = web.getresponse(), b""
            while b"id: %d@" % last not in seen:
                seen = seen[-20:] + stream.read1(1 << 20)


class Etcd(Server):
    def __init__(self, desk, data):
        peers, clients = (f"http://127.0.0.1:{port}" for port in ports_of(data))
        self.address = clients
        super().__init__(desk, ports_of(data)[1], "etcd", "--data-dir", data, "--listen-client-urls", clients,
                         "--advertise-client-urls", clients, "--listen-peer-urls", peers,
                         "--initial-advertise-peer-urls", peers, "--initial-cluster", f"default={peers}")

    @staticmethod
    def encoded(fields):
        return {name: base64.b64encode(text.encode()).decode() for name, text in fields.items()}

    def ask(self, call, bodies):
        with self.web() as web:
            for body in bodies:
                web.request("POST", f"/v3/kv/{call}", json.dumps(body))
                answer = web.getresponse()
                text = answer.read()
                if answer.status != 200:
                    raise Failed(f"etcd answers {text}")
