"""What the tests of input share: a scratch directory, and calls of the program in it."""

import json
import os
import pathlib
import resource
import subprocess
import tempfile
import unittest

SCENARIOS = pathlib.Path(__file__).resolve().parents[2] / "scenarios"
BELLWETHER = os.environ["BELLWETHER"]
ECHO = """#!/usr/bin/env python3
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": answer}), flush=True)
"""
ECHO_TEST = "version: 1\nduration: 3s\nnodes: 1\nworkload: [{test: echo, stop: 1s}]\n"


def within_a_gigabyte():
    resource.setrlimit(resource.RLIMIT_AS, (1_000_000_000,) * 2)


SANITIZED = b"__asan_version_mismatch_check" in pathlib.Path(BELLWETHER).read_bytes()


class Desk(unittest.TestCase):
    maxDiff = 10_000

    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="bellwether-input-")))

    def save(self, name, content, mode=0o644):
        file = self.directory / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content.encode() if isinstance(content, str) else content)
        file.chmod(mode)
        return name

    def read(self, name):
        return (self.directory / name).read_text()

    def call(self, *words, code=0, **options):
        """Stdout; with exit code 2 stderr."""
        options.setdefault("cwd", self.directory)
        done = subprocess.run([BELLWETHER, *map(str, words)], capture_output=True, text=True,
                              timeout=900 if SANITIZED else 300, **options)
        self.assertEqual(done.returncode, code, done.stdout[-3000:] + done.stderr[-3000:])
        self.stderr = done.stderr
        return done.stderr if code == 2 else done.stdout

    def result(self, file, *flags, code=0):
        return json.loads(self.call("run", file, "--json", *flags, code=code))["results"][0]


class DeskWithPrograms(Desk):
    def setUp(self):
        super().setUp()
        self.save("echo.yaml", ECHO_TEST)
        self.save("rubric.yml", "- {scenario: echo.yaml, points: 1}\n")
        probe = subprocess.run([BELLWETHER, "run", "echo.yaml", "--program", "true"], cwd=self.directory,
                               capture_output=True, text=True)
        if probe.returncode == 2:
            self.skipTest(probe.stderr)
