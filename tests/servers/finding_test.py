"""What is left of a failure: the stored run, its explanation, and the saved file."""
import json
import signal
import subprocess
import time

from lab import BELLWETHER, Lab

DATAGRAMS = """
    link, seen = socket.socket(type=socket.SOCK_DGRAM), set()
    link.bind(("", 7))
    for number in range(40 if NAME == "n1" else 0):
        time.sleep(0.1)
        link.sendto(b"%d" % number, ("n2", 7))
    while text := link.recv(9):
        if text not in seen or "fixed" not in sys.argv:
            print("deliver", text)
        seen.add(text)
        if text == b"39":
            time.sleep(5)
            print("I lead")
    """


class Findings(Lab):
    def test_an_interrupted_run_is_stored(self):
        file = self.write("""
            open("state", "w").write("a"), open("/var/lib/state", "w").write("b")
            time.sleep(2)
            print("going")
            while True: time.sleep(0.001)
            """, duration="100h")
        kept = self.directory / "store/latest"
        with subprocess.Popen([BELLWETHER, "run", file, "--store", kept.parent], stderr=subprocess.DEVNULL) as run:
            while run.poll() is None and not ((kept / "run.log").exists() and (kept / "run.log").read_text()):
                time.sleep(0.05)
            run.send_signal(signal.SIGINT)
        self.assertEqual(run.returncode, 130)
        self.assertRegex((kept / "run.log").read_text(), r"^2\.0\d\d s\tn1\tgoing\n$")
        names = "node-logs/n1.log", "nodes/n1/state", "outside/n1/var/lib/state"
        self.assertEqual([(kept / name).read_text() for name in names], ["going\n", "a", "b"])

    def test_crashes_are_told_apart(self):
        file = self.write("""
            if os.urandom(1)[0] % 2: raise KeyError(time.time())
            print('Traceback (most recent call last):\\n  File "a", line 1, in f\\nValueError: handled')
            print(os.getpid(), "# === ASSERTION FAILED ===\\n# ==> raft.c:77 'a' is not true", *range(99), sep="\\n")
            os._exit(1)
            """)
        found = json.loads(self.call("fuzz", file, "--keep", 10, "--no-shrink", "--json", code=1))["failures"][0]
        self.assertEqual({run["cause"] for run in found["first"]}, {"raft.c:77", "server.py, line 4"})

    def test_no_fault_is_left_out_of_an_explanation(self):
        faults = [{"at": f"{at}s", "isolate" if at == 4 else "crash": "n3", "for": "500ms"} for at in range(1, 8)]
        file = self.write("time.sleep(8); print('I lead'); time.sleep(1.5); print('I follow')", nodes=3, faults=faults,
                          observe={"leader": "I lead", "follower": "I follow"})
        told = self.call("explain", file, code=1)
        self.assertEqual([told.count(text) for text in ("n3 is isolated", "crash", "I lead")], [1, 6, 2])

    def test_a_finding_fails_for_the_bug_and_passes_for_the_fix(self):
        file = self.write(DATAGRAMS, nodes=2, server="{program} {name}",
                          observe={"deliver": "deliver (?<event>.*)", "leader": "I lead"},
                          expect={"tolerated": ["no-recovery"]})  # n1 only sends
        told = self.call("fuzz", file, "--set", "network.default.duplicate=20%", "--program", "python3 -S server.py",
                         code=1)
        self.assertRegex(told, "repeat: .*--set network.default.duplicate=20%")
        found, = (self.directory / "fuzz-out").glob("*.yaml")
        text = found.read_text()
        for wanted in "a duplicate", "Version of python3: Python 3.", "Version of server.py: SHA-256", "{program}":
            self.assertIn(wanted, text)
        self.assertEqual(text.count("copy:"), 1)
        self.assertNotRegex(text, rf"duplicate:|\d[nu]s\b|{self.directory}")
        self.assertIn("0 passed, 4 failed", self.call("run", found, "--seeds", "1..4", code=1))
        self.call("run", found, "--seeds", "1..4", "--program", "python3 -S server.py fixed")

    def test_shrinking_keeps_the_commands_that_an_answer_needs(self):
        faults = [{"at": "1s", "run": {"node": "n1", "command": "sh -c 'touch a; $SYNC'"}},
                  {"at": "2s", "pause": "n1", "for": "1s"}, {"at": "4s", "power_off": "n1", "for": "1s"},
                  {"at": "6s", "run": {"node": "n1", "command": "ls", "prints": "^a$"}}]
        self.call("shrink", self.write(server="sleep 99", faults=faults), "-o", "small.yaml", code=1)
        self.assertNotIn("pause", (self.directory / "small.yaml").read_text())
        self.call("run", "small.yaml", "--set", "env.SYNC=sync")
