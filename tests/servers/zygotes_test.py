"""`fuzz` and `shrink` start programs as copies, which changes no verdict and leaves nothing behind."""
import json
import pathlib
import subprocess
import time

from lab import BELLWETHER, Lab

IDS = """
import sys, time
LOADED = time.monotonic_ns()
import json, random
OWN = %s
for count, line in enumerate(sys.stdin):
    message = json.loads(line)
    body = {"type": message["body"]["type"] + "_ok", "in_reply_to": message["body"]["msg_id"]}
    if body["type"] == "generate_ok":
        body["id"] = f"{message['dest']}-{OWN}-{count}"
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
"""
# What Python 3.14 does at its start, with glibc 2.42.
NEW_START = """
import fcntl, os
for name in "/proc/sys/vm/overcommit_memory", "/proc/self/maps": open(name).close()
os.sched_getaffinity(0)
try: fcntl.ioctl(0, 0x802C542A, bytes(44))  # TCGETS2
except OSError: import _bz2
"""


class Zygotes(Lab):
    def search(self, incarnation, *flags):
        (self.directory / "ids.py").write_text(IDS % incarnation)
        return ["fuzz", "--program", "python3 -S ids.py", "-w", "unique-ids", "--crashes", "--json", *flags]

    def states(self, library=""):
        """Of the processes that run the program, and have loaded that library."""
        states = []
        for process in pathlib.Path("/proc").glob("[0-9]*"):
            try:
                is_ours = bytes(self.directory) in (process / "cmdline").read_bytes()
                if is_ours and (not library or library in (process / "maps").read_text()):
                    states.append((process / "stat").read_text().rpartition(")")[2].split()[0])
            except OSError:
                continue
        return states

    def wait_until(self, condition):
        end = time.monotonic() + 60
        while not condition():
            self.assertLess(time.monotonic(), end, self.states())
            time.sleep(0.02)

    def test_reports_are_equal_for_all_ways_to_start(self):
        search = self.search("random.random()", "--runs", 6)
        self.assertEqual(len({self.call(*search, flag) for flag in ["-j1", "-j3", "--fresh-starts"]}), 1)

    def test_a_clock_read_while_loading_refutes_no_right_program(self):
        self.call(*self.search("LOADED", "--runs", 6))

    def test_a_clock_read_while_loading_hides_no_failure(self):
        search = self.search("(time.monotonic_ns() - LOADED) // 10**9", "--faults", "crash", "--node-count", 1,
                             "--runs", 4, "--keep", 4, "--no-shrink")
        self.assertEqual(self.call(*search, code=1), self.call(*search, "--fresh-starts", code=1))

    def test_a_failure_is_shrunk_to_a_file_that_fails_alone(self):
        failure, = json.loads(self.call(*self.search("0"), code=1))["failures"]
        self.assertIn(failure["signature"], self.replay(failure["first"][0]["file"], code=1).violated)

    def search_until(self, words, condition):
        with subprocess.Popen([BELLWETHER, *words, "--time", "100s"], cwd=self.directory,
                              env={"PATH": "/usr/bin:/bin", "TMPDIR": self.directory},
                              stderr=subprocess.DEVNULL) as search:
            try:
                self.wait_until(condition)
            finally:
                search.kill()

    def test_a_killed_search_leaves_no_process(self):
        words = self.search("random.random()")
        self.search_until(words, lambda: self.states().count("T") >= 3)  # stopped, and not traced
        self.wait_until(lambda: not self.states())

    def test_loading_goes_on_after_the_calls_of_new_glibc_and_python(self):
        words = self.search("random.random()")
        file = self.directory / "ids.py"
        file.write_text(NEW_START + file.read_text())
        self.search_until(words, lambda: "T" in self.states("libbz2"))

    def test_built_in_nodes_have_no_program_seed(self):
        self.assertIn("for programs and servers", self.call("run", self.write(server=None, program_seed=3), code=2))
