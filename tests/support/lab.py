"""The harness of all Python tests of real nodes. Node i has the id i, the folder ni and the log ni.log."""
import collections
import contextlib
import http.client
import itertools
import json
import os
import pathlib
import random
import re
import shlex
import shutil
import socket
import subprocess
import tempfile
import threading
import time

TESTS = pathlib.Path(__file__).resolve().parent.parent
ALL = 1, 2, 3
LOOPBACK = "127.0.0.1"
PATIENCE = 40  # seconds for what must happen eventually
QUICK_TIMING = """timing: {heartbeat_interval: 50ms, phi_min_stddev: 20ms, phi_acceptable_pause: 300ms,
         answer_timeout: 200ms, election_timeout: 1s, retransmit: 50ms}
"""


class Wrong(AssertionError):
    """What must hold does not, as when a group has lost something, disagrees, or does not recover."""


def require(holds, what):
    if not holds:
        raise Wrong(what)


def until(condition, seconds=PATIENCE, what="the condition holds"):
    end = time.monotonic() + seconds
    while not (result := condition()):
        require(time.monotonic() < end, f"not within {seconds} s: {what}")
        time.sleep(0.05)
    return result


def severity(exit_code):
    """A failure counts for more than a skip."""
    return {0: 0, 77: 1}.get(exit_code, 2)


def shell(command):
    subprocess.run(command, shell=True, check=True)


def text(file):
    return pathlib.Path(file).read_text()


def files(folder):
    return {path: path.read_bytes() for path in pathlib.Path(folder).rglob("*") if path.is_file()}


def is_sanitized(program):
    return b"__asan_version_mismatch_check" in pathlib.Path(program).read_bytes()


def unpack(name):
    shell(f"tar --no-same-owner -xf '{TESTS}/releases/{name}.tar.gz'")


def free_ports(share=0, shares=1):
    """Below those that the system gives to connections, so that a node finds its own port free when it returns. Groups
    that run at the same time take different shares: the port of a killed node is free for a moment."""
    ports = range(10_000 + share, 32_000, shares)
    for port in random.sample(ports, len(ports)):
        with contextlib.suppress(OSError):
            with socket.socket() as tcp, socket.socket(type=socket.SOCK_DGRAM) as udp:
                tcp.bind((LOOPBACK, port))
                udp.bind((LOOPBACK, port))
            yield port


def line(value):
    return (value if isinstance(value, bytes) else json.dumps(value).encode()) + b"\n"


def connect(port, timeout=10, host=LOOPBACK):
    return socket.create_connection((host, port), timeout)


def ask(port, *values, timeout=10, host=LOOPBACK):
    """The first answer to these lines; {} if there is none in time."""
    try:
        with connect(port, timeout, host) as connection:
            connection.sendall(b"".join(map(line, values)))
            return json.loads(connection.makefile("rb").readline() or "{}")
    except OSError:
        return {}


class Lab:
    """Nodes in a scratch folder, which is the working directory meanwhile. A given `folder` is kept after a failure.

    Node i has the port 7000 + i, and 8000 + i for HTTP, which needs tests/isolated. With `ports` from free_ports(), it
    has one of those and no HTTP.
    """

    def __init__(self, program, release=None, ports=None, folder=None):
        assert ports or os.environ.get("ISOLATED"), "run this under tests/isolated"
        self.program, self.release = os.path.abspath(program), release
        self.ports = collections.defaultdict(lambda: next(ports)) if ports else None
        self.keeps_folder = folder is not None
        self.folder = os.path.abspath(folder or tempfile.mkdtemp(prefix="bellwether_operations"))
        self.nodes, self.children = {}, []
        self.flags = []  # of all nodes
        self.hosts, self.prefixes = {}, {}  # of nodes that have a machine, or run under another program
        self.ids = {}  # of nodes whose id is not i
        self.printed = {}  # of nodes from start_printing()

    def __enter__(self):
        self.origin, self.environment = os.getcwd(), os.environ.copy()
        os.makedirs(self.folder, exist_ok=True)
        os.chdir(self.folder)
        os.environ["XDG_STATE_HOME"] = self.folder
        return self

    def __exit__(self, failure, *_):
        for child in self.children:
            child.kill()
            child.wait()
        if failure:
            subprocess.run("tail -n 15 *.log", shell=True)
        os.chdir(self.origin)
        os.environ.clear()
        os.environ.update(self.environment)
        if failure and self.keeps_folder:
            print(f"see {self.folder}", flush=True)
        else:
            shutil.rmtree(self.folder)

    def host(self, i):
        return self.hosts.get(i, LOOPBACK)

    def port(self, i):
        return 7000 + i if self.ports is None else self.ports[i]

    def http(self, i):
        return 8000 + i

    def at(self, i):
        return f"{self.host(i)}:{self.port(i)}"

    def configure(self, yaml):
        pathlib.Path("node.yaml").write_text(yaml)
        self.flags += [] if "--config" in self.flags else ["--config", "node.yaml"]

    def spawn(self, words, output, stdout=None, stderr=None):
        with open(output, "a") as file:
            self.children.append(subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *words], stdin=subprocess.DEVNULL,
                                                  stdout=stdout or file, stderr=stderr or file))
        return self.children[-1]

    def call(self, words, lines=""):
        return subprocess.run([self.program, *shlex.split(words)], input=lines, text=True, capture_output=True,
                              timeout=60)

    def start(self, *ids, flags="", seeds=ALL, program=None, **streams):
        for i in ids:
            own = f"--id {self.ids.get(i, i)} --host {self.host(i)} --tcp-port {self.port(i)} --data n{i} "
            if self.ports is None:
                own += f"--http {self.host(i)}:{self.http(i)} "
            own += flags + "".join(f" --seed {self.at(seed)}" for seed in seeds)
            words = [*self.prefixes.get(i, []), program or self.program, "node", *self.flags, *own.split()]
            self.nodes[i] = self.spawn(words, f"n{i}.log", **streams)

    def start_printing(self, *ids, flags=""):
        for i in ids:
            with open(f"n{i}.events", "wb") as file:
                self.start(i, flags=f"--print {flags}", stdout=file)
            self.printed[i] = Printed(file.name)

    def found(self, size=3, flags="", program=None):
        ids = ALL[:size]
        self.start(*ids, flags=f"--expect {size} {flags}", seeds=ids, program=program)
        until(lambda: all(self.status(i).get("leader") == f"n{size}" for i in ids))

    def stop(self, *ids, gently=False):
        for i in ids:
            self.nodes[i].send_signal(15 if gently else 9)
        for i in ids:
            self.nodes[i].wait(30)

    def ends(self, i, words):
        assert self.nodes[i].wait(PATIENCE) == 2
        assert words in self.last_words(i)

    def log(self, i):
        return text(f"n{i}.log")

    def last_words(self, i):
        return self.log(i).rstrip().rpartition("\n")[2]

    def memory_mb(self, i, kind="VmRSS"):
        return int(re.search(rf"{kind}:\s*(\d+)", text(f"/proc/{self.nodes[i].pid}/status"))[1]) / 1024

    def descriptors(self, i):
        return len(os.listdir(f"/proc/{self.nodes[i].pid}/fd"))

    def ask(self, i, request, seconds=5):
        return ask(self.port(i), request, timeout=seconds, host=self.host(i))

    def status(self, i):
        return self.ask(i, {"type": "STATUS"})

    def running_status(self, i):
        """Of a node that must not have ended."""
        if self.nodes[i].poll() is not None:
            raise Wrong(f"n{i} has ended with exit code {self.nodes[i].returncode}: {self.last_words(i)}")
        return self.ask(i, {"type": "STATUS"}, 10)

    def leader(self, ids=ALL):
        """The name that all of them follow, or None."""
        leaders = {self.running_status(i).get("leader") for i in ids}
        return leaders.pop() if len(leaders) == 1 else None

    def voters_are(self, *ids):
        """Waits until each of them knows it."""
        names = sorted(f"n{i}" for i in ids)

        def knows(status):
            return sorted(status.get("voter_names", [])) == names and status["role"] in ("leader", "follower")

        until(lambda: all(knows(self.status(i)) for i in ids))

    def remove(self, i, at):
        done = self.call(f"remove n{i} --to {self.at(at)}" + (" --key key" if "--key" in self.flags else ""))
        assert done.returncode == 0, done.stderr

    def kv(self, i, words):
        done = self.call(f"kv --to {self.at(i)} {words}")
        return done.returncode, done.stdout

    def offer(self, i, payload, seconds=5):
        return self.ask(i, {"type": "SUBMIT_EVENT", "event": {"payload": payload}}, seconds).get("seq")

    def answer_type(self, i, **event):
        return self.ask(i, {"type": "SUBMIT_EVENT", "event": {"payload": "x", **event}}, 10).get("type")

    def put(self, i, payload):
        return until(lambda: self.offer(i, payload, 30))

    def submit(self, i, count, prefix="e"):
        done = self.call(f"submit --to {self.at(i)}", "".join(f"{prefix}{n + 1}\n" for n in range(count)))
        assert done.returncode == 0, done.stderr

    def events(self, i, first=0):
        """The payloads of clients' events by their numbers, from `first` or the node's oldest, up to a gap."""
        found = {}
        while piece := self.ask(i, {"type": "TAIL", "from": first}).get("events"):
            found |= {one["seq"]: one["payload"] for one in piece if one["type"] == "message"}
            first = piece[-1]["seq"] + 1
        return found

    def get(self, i, path, decode=json.loads, headers=None):
        connection = http.client.HTTPConnection(self.host(i), self.http(i), timeout=10)
        connection.request("GET", path, headers=headers or {})
        answer = connection.getresponse()
        return answer.status, decode(answer.read())

    def is_healthy(self, i):
        try:
            return self.get(i, "/health")[0] == 200
        except OSError:
            return False

    def group_id(self):
        """Once all three have the same."""
        until(lambda: all("group_id" in self.status(i) for i in ALL))
        (only,) = {self.status(i)["group_id"] for i in ALL}
        return only


class Printed:
    """What one process of a node has delivered."""

    def __init__(self, file):
        self.file, self.position = file, 0
        self.events = {}  # the payloads read so far, by their numbers

    def read(self):
        """The new ones, as (number, payload)."""
        with open(self.file, "rb") as file:
            file.seek(self.position)
            *lines, rest = file.read().split(b"\n")
            self.position = file.tell() - len(rest)
        new = [(event["seq"], event["payload"]) for event in map(json.loads, lines)]
        self.events.update(new)
        return new


class Batch:
    """Events that are sent at once to a node, which may be killed meanwhile. Each has its name as its payload."""

    def __init__(self, lab, i, names):
        self.unanswered, self.rest = len(names), b""
        self.acknowledged = {}  # numbers by name; None: a snapshot has covered it
        self.connection = socket.socket()
        self.connection.settimeout(PATIENCE)
        requests = [{"type": "SUBMIT_EVENT", "request": name, "event": {"payload": name}} for name in names]
        with contextlib.suppress(OSError):
            self.connection.connect((lab.host(i), lab.port(i)))
            self.connection.sendall(b"".join(map(line, requests)))

    def receive(self, seconds):
        """Takes the next answers. False: nothing came in time, or the connection has ended."""
        self.connection.settimeout(max(seconds, 0.001))
        try:
            data = self.connection.recv(1 << 16)
        except OSError:
            return False
        *lines, self.rest = (self.rest + data).split(b"\n")
        self.unanswered -= len(lines)
        self.acknowledged |= {one["request"]: one["seq"] for one in map(json.loads, lines) if one["type"] == "ACK"}
        return bool(data)

    def finish(self, seconds=PATIENCE):
        """Returns what is acknowledged when all is answered, or the node is silent for so long."""
        with self.connection:
            while self.unanswered and self.receive(seconds):
                pass
        return self.acknowledged


class Load:
    """One `submit` that gets the lines 1, 2, 3 ... while the block runs, and has to succeed."""

    def __init__(self, lab, i, rate):
        with open("acknowledged", "w") as out, open("submit.log", "w") as log:
            self.process = subprocess.Popen([lab.program, "submit", "--json", "--to", lab.at(i)], text=True,
                                            stdin=subprocess.PIPE, stdout=out, stderr=log)
        lab.children.append(self.process)
        self.done = threading.Event()
        self.thread = threading.Thread(target=self.feed, args=[rate // 50], daemon=True)

    def feed(self, at_once):
        numbers = itertools.count(1)
        with self.process.stdin as lines:
            while not self.done.wait(0.02):
                print(*itertools.islice(numbers, at_once), sep="\n", file=lines, flush=True)

    def __enter__(self):
        self.thread.start()
        until(self.acknowledged)
        return self

    def __exit__(self, failure, *_):
        self.done.set()
        assert failure or self.process.wait(60) == 0

    def acknowledged(self):
        """As Lab.events() has them."""
        return {one["seq"]: str(one["line"]) for one in map(json.loads, text("acknowledged").split("\n")[:-1])}


class OriginalClient:
    def __init__(self, kind, name, i, host=LOOPBACK):
        self.head = {"client_id": name, "client_type": kind}
        self.line = connect(7000 + i, 30, host)
        self.lines = self.line.makefile()
        self.say("register")

    def say(self, status, answer=None, **payload):
        self.line.sendall(line(self.head | {"status": status, "payload": payload}))
        self.wait_for(answer or f"ack_{status}")

    def wait_for(self, status):
        while json.loads(self.lines.readline())["status"] != status:
            pass


def begin_call(ambulance_at, others_at):
    """An ambulance is on its way to a crash. Returns the clients, which stay connected while they are kept."""
    hospital, car = OriginalClient("Hospital", "h", others_at), OriginalClient("Car", "c", others_at)
    ambulance = OriginalClient("Ambulance", "a1", ambulance_at)
    hospital.say("occupancy_update", current_occupancy=7)
    ambulance.say("available")
    car.say("report_crash", "ack_crash", latitude=48.7, longitude=9.1)
    ambulance.wait_for("dispatch_ambulance")
    return hospital, car, ambulance
