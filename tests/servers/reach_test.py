"""Faults that are early, long or narrow: scenarios can say them, and `fuzz` finds the bugs that need them."""
import json
import sys

from lab import SHIPPED, Lab

# A directory that is not made atomically; after that the store refuses all requests.
FIRST_START = """
    from adapter import error, serve
    if not os.path.exists("data"):
        target = "data" if os.environ["BUG"] == "yes" else "new"
        os.makedirs(target, exist_ok=True)
        open(f"{target}/log", "w").close()
        os.rename(target, "data")
    def handle(request):
        if not os.path.exists("data/log"):
            return error(11, "no log")
        if request["type"] == "read":
            return {"value": [int(line) for line in open("data/log")]}
        with open("data/log", "a") as log:
            print(request["element"], file=log)
        return {}
    serve(handle)
    """

# It denies an addition whose sync was slow, and keeps it.
SLOW_SYNC = """
    from adapter import error, serve
    total, log = 0, open("log", "w")
    def handle(request):
        global total
        if request["type"] == "read":
            return {"value": total}
        total, began = total + request["delta"], time.monotonic()
        os.fsync(log)
        return error(11 if os.environ["BUG"] == "yes" else 0, "slow") if time.monotonic() > began + 0.5 else {}
    serve(handle)
    """

# Two copies of a set. Each gives up on elements that are too old, or too many.
COPIES = """
    import contextlib, json
    from adapter import serve
    link = socket.socket(type=socket.SOCK_DGRAM | socket.SOCK_NONBLOCK)
    link.bind(("", 7000))
    elements, unconfirmed, heard, due = set(), {}, [], 0
    def exchange():
        global due, heard
        if time.monotonic() < due:
            return
        due = time.monotonic() + 0.4
        with contextlib.suppress(OSError):
            while True:
                heard, confirmed = json.loads(link.recv(65536))
                elements.update(heard)
                [unconfirmed.pop(one, None) for one in confirmed]
        for one, since in list(unconfirmed.items()):
            if os.environ["BUG"] == "yes" and GIVES_UP:
                del unconfirmed[one]
        link.sendto(json.dumps([list(unconfirmed)[:2000], heard]).encode(), ("n2" if NAME == "n1" else "n1", 7000))
    def handle(request):
        if request["type"] == "read":
            return {"value": list(elements)}
        elements.add(request["element"])
        unconfirmed[request["element"]] = time.monotonic()
        return {}
    serve(handle, exchange)
    """

ECHO = """
    from adapter import serve
    time.sleep(float(os.environ.get("START", 0)))
    serve(lambda request: time.sleep(float(os.environ.get("WORK", 0))) or {"echo": request["echo"]},
          concurrent="THREADS" in os.environ)
    """


class Reach(Lab):
    def adapter(self, source, load, env=(), **keys):
        keys = {"server": "sleep infinity", "duration": "15s"} | keys
        return self.write(source, program="python3 -S server.py", workload=[{"stop": "10s"} | load],
                          env={"BUG": "yes", "PYTHONPATH": str(SHIPPED)} | dict(env), **keys)

    def check_found(self, rule, file, *flags):
        failure, = json.loads(self.call("fuzz", file, "--runs", 30, "--json", *flags, code=1))["failures"]
        self.assertEqual(failure["signature"], rule)
        self.call("run", failure["first"][0]["file"], "--set", "env.BUG=none")
        self.call("fuzz", file, "--runs", 30, "--set", "env.BUG=none", *flags)

    def test_a_crash_during_the_first_start(self):
        self.check_found("nothing-answered", self.adapter(FIRST_START, {"test": "g-set"}), "--crashes")

    def test_a_crash_between_the_setup_and_readiness(self):
        source = FIRST_START.partition("    def handle")[0] + "    os.path.exists('data/log') and print('ready')"
        file = self.write(source, setup=["sh -c 'sleep 2; mkdir other'"], observe={"ready": "ready"},
                          env={"BUG": "yes", "PYTHONPATH": str(SHIPPED)})
        self.check_found("never-ready", file, "--crashes")

    def test_a_setup_that_cannot_be_repeated_is_no_finding(self):
        setup = f"{sys.executable} -S -c 'import os, time; assert time.time() % 100 < 0.04; os.mkdir(\"a\")'"
        file = self.write(setup=[setup])
        report = self.call("fuzz", file, "--faults", "crash", "--runs", 5, "--no-shrink")
        self.assertIn("too few answers or lines", report)
        file = self.write("open('lock', 'x')", setup=[setup])  # it cannot start a second time
        report = self.call("fuzz", file, "--faults", "crash", "--runs", 5, "--keep", 5, "--no-shrink", code=1)
        self.assertIn("too few answers or lines", report)
        self.assertIn("✗ server-ended", report)

    def test_a_slow_disk(self):
        self.check_found("wrong-sum", self.adapter(SLOW_SYNC, {"test": "g-counter"}), "--no-shrink")

    def test_a_long_absence_and_a_backlog(self):
        for limit in "due - since > 60", "len(unconfirmed) > 200":
            with self.subTest(limit):
                file = self.adapter(COPIES.replace("GIVES_UP", limit), {"test": "g-set"}, nodes=2)
                self.check_found("lost-add", file, "--no-shrink")

    def test_sample_of_the_summary_of_what_was_not_reached(self):
        file = self.write(server="sleep 99")
        self.assertRegex(self.call("fuzz", file, "--runs", 1), "not reached: a fault during the first.* of 30 s\n")
        report = self.call("fuzz", file, "--runs", 30)
        self.assertNotIn("first start", report)
        self.assertIn("not tested: long faults, since a server ends", report)
        file = self.write(server="sh -c 'sleep 99; exit 1'")
        self.assertIn("server-ended", self.call("fuzz", file, "--no-shrink", code=1))

    def test_the_rate_changes_on_time(self):
        run = self.replay(self.adapter(ECHO, {"test": "echo", "rate": "1/h", "rate_at": {"3s": "1/h", "2s": "100/s"}}))
        seconds = [one["at"] // 10**9 for one in run.records if one["kind"] == "request"]
        self.assertAlmostEqual(seconds.count(2), 100, delta=20)
        self.assertLess(len(seconds) - seconds.count(2), 4)
        file = self.adapter(ECHO, {"test": "echo", "rate_at": {"1h": "1/s"}})
        self.assertIn("after the end", self.call("run", file, code=2))

    def test_one_sync_fails(self):
        source = """
            log = os.open("log", os.O_CREAT | os.O_WRONLY)
            for _ in range(3):
                time.sleep(1), os.write(log, b"a")
                try:
                    print(os.fsync(log) or "synced")
                except OSError:
                    print("failed")
            """
        for once, last in (True, "synced"), (False, "failed"):
            error = {"node": "n1", "fault": "io_error", "once": once}
            run = self.simulate(source, faults=[{"at": "1.5s", "disk": error}])
            self.assertEqual(run.lines(), ["synced", "failed", last])

    def test_a_fault_waits_for_a_size_of_packet(self):
        run = self.simulate("""
            for size in range(1, 6):
                print(size)
                socket.socket(type=socket.SOCK_DGRAM).sendto(bytes(size), ("n2", 7000))
                time.sleep(1)
            """, nodes=2, faults=[{"when": {"kind": "send", "node": "n1", "bytes": 3}, "crash": "it"}])
        self.assertEqual(run.lines(), ["1", "2", "3"])

    def test_a_pause_only_postpones_the_answer_to_init(self):
        for start, is_late in ("18", False), ("24", True):
            file = self.adapter(ECHO, {"test": "echo", "stop": "29s"}, {"START": start}, duration="30s",
                                faults=[{"at": "1s", "pause": "n1", "for": "12s"}])
            self.assertEqual("no-init-answer" in self.replay(file, code=int(is_late)).violated, is_late)

    def test_the_adapter_overlaps_requests_if_asked_to(self):
        def answers(**env):
            load = {"test": "echo", "rate": "100/s", "concurrency": 4}
            run = self.replay(self.adapter(ECHO, load, {"WORK": "1"} | env))
            return sum(one["kind"] == "answer" and one["at"] < 10**10 for one in run.records)
        self.assertGreater(answers(THREADS="yes"), 3 * answers())
        run = self.replay(self.adapter(ECHO, {"test": "echo"}, {"WORK": "no number", "THREADS": "yes"}), code=1)
        self.assertIn("ValueError", run.details)
