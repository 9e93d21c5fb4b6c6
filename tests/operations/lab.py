"""Real nodes in a scratch folder, under tests/isolated. Node i has the id i, the port 7000 + i and the folder ni."""
import http.client
import itertools
import json
import os
import pathlib
import shlex
import shutil
import socket
import subprocess
import tempfile
import threading
import time

TESTS = pathlib.Path(__file__).resolve().parent.parent
ALL = 1, 2, 3


def until(condition, seconds=40):
    end = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < end, f"not within {seconds} s"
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
    return b"__asan_init" in pathlib.Path(program).read_bytes()


def unpack(name):
    shell(f"tar --no-same-owner -xf '{TESTS}/releases/{name}.tar.gz'")


class Lab:
    def __init__(self, program, release=None):
        assert os.environ.get("ISOLATED"), "run this under tests/isolated"
        self.program, self.release = program, release
        self.nodes, self.children = {}, []
        self.flags = []  # of all nodes
        self.hosts, self.prefixes = {}, {}  # of nodes that have a machine, or run under another program

    def __enter__(self):
        self.folder = tempfile.mkdtemp(prefix="bellwether_operations")
        os.chdir(self.folder)
        os.environ["XDG_STATE_HOME"] = self.folder
        return self

    def __exit__(self, failure, *_):
        for child in self.children:
            child.kill()
            child.wait()
        if failure:
            subprocess.run("tail -n 15 *.log", shell=True)
        shutil.rmtree(self.folder)

    def host(self, i):
        return self.hosts.get(i, "127.0.0.1")

    def at(self, i):
        return f"{self.host(i)}:{7000 + i}"

    def configure(self, yaml):
        pathlib.Path("node.yaml").write_text(yaml)
        self.flags += [] if "--config" in self.flags else ["--config", "node.yaml"]

    def spawn(self, words, output):
        with open(output, "a") as file:
            self.children.append(subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *words], stdin=subprocess.DEVNULL,
                                                  stdout=file, stderr=file))
        return self.children[-1]

    def call(self, words, lines=""):
        return subprocess.run([self.program, *shlex.split(words)], input=lines, text=True, capture_output=True,
                              timeout=60)

    def start(self, *ids, flags="", seeds=ALL, program=None):
        for i in ids:
            own = f"--id {i} --host {self.host(i)} --tcp-port {7000 + i} --data n{i} --http {self.host(i)}:{8000 + i} "
            own += flags + "".join(f" --seed {self.at(seed)}" for seed in seeds)
            words = [*self.prefixes.get(i, []), program or self.program, "node", *self.flags, *own.split()]
            self.nodes[i] = self.spawn(words, f"n{i}.log")

    def found(self, size=3, flags="", program=None):
        ids = ALL[:size]
        self.start(*ids, flags=f"--expect {size} {flags}", program=program)
        until(lambda: all(self.status(i).get("leader") == f"n{size}" for i in ids))

    def stop(self, *ids, gently=False):
        for i in ids:
            self.nodes[i].send_signal(15 if gently else 9)
        for i in ids:
            self.nodes[i].wait(30)

    def ends(self, i, words):
        assert self.nodes[i].wait(40) == 2
        assert words in self.log(i).splitlines()[-1]

    def log(self, i):
        return text(f"n{i}.log")

    def ask(self, i, request, seconds=5):
        """The answer; {} if there is none in time."""
        try:
            with socket.create_connection((self.host(i), 7000 + i), seconds) as line:
                line.sendall(json.dumps(request).encode() + b"\n")
                return json.loads(line.makefile().readline() or "{}")
        except OSError:
            return {}

    def status(self, i):
        return self.ask(i, {"type": "STATUS"})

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

    def put(self, i, payload):
        return until(lambda: self.offer(i, payload, 30))

    def submit(self, i, count, prefix="e"):
        done = self.call(f"submit --to {self.at(i)}", "".join(f"{prefix}{n + 1}\n" for n in range(count)))
        assert done.returncode == 0, done.stderr

    def events(self, i):
        """The payloads of clients' events by their numbers, from the oldest that the node has up to a gap."""
        found, first = {}, 0
        while piece := self.ask(i, {"type": "TAIL", "from": first}).get("events"):
            found |= {one["seq"]: one["payload"] for one in piece if one["type"] == "message"}
            first = piece[-1]["seq"] + 1
        return found

    def get(self, i, path):
        connection = http.client.HTTPConnection(self.host(i), 8000 + i, timeout=10)
        connection.request("GET", path)
        answer = connection.getresponse()
        return answer.status, json.load(answer)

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
    def __init__(self, kind, name, i):
        self.head = {"client_id": name, "client_type": kind}
        self.line = socket.create_connection(("127.0.0.1", 7000 + i), 30)
        self.lines = self.line.makefile()
        self.say("register")

    def say(self, status, answer=None, **payload):
        self.line.sendall(json.dumps(self.head | {"status": status, "payload": payload}).encode() + b"\n")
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
