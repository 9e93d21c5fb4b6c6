"""Skips, from a real CTest to the summary."""

import os
import pathlib
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent


class Summary(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def script(self, name, text):
        file = self.directory / name
        file.write_text(f"#!/bin/sh\n{text}\n")
        file.chmod(0o755)
        return file

    def summary(self, ci="", **suites):
        with open(self.directory / "CTestTestfile.cmake", "w") as file:
            for name, text in suites.items():
                print(f'add_test({name} "{self.script(name, text) if text else "/no/such/program"}")', file=file)
                print(f"set_tests_properties({name} PROPERTIES SKIP_RETURN_CODE 77)", file=file)
        options = {"cwd": self.directory, "capture_output": True, "text": True,
                   "env": os.environ | {"CI": ci, "PATH": f"{self.directory}:{os.environ['PATH']}"}}
        subprocess.run(["ctest", "--output-junit", "junit.xml"], **options)
        done = subprocess.run([HERE / "summary", "junit.xml"], **options)
        return done.returncode, done.stdout.splitlines()

    def test_a_suite_that_cannot_start_has_failed(self):
        self.assertEqual(self.summary(a="true", b="false", c=None)[1], ["1 passed, 2 failed, 0 skipped"])

    def test_a_refused_namespace_is_a_skip(self):
        self.script("unshare", "exit 1")
        self.assertEqual(self.summary(a=f"'{HERE}/../isolated' true"),
                         (0, ["Skipped a: this machine allows no namespaces", "0 passed, 0 failed, 1 skipped"]))

    def test_refused_ptrace_is_a_skip_but_another_error_is_not(self):
        self.script("refused", "echo 'bellwether: this machine does not permit ptrace' >&2; exit 2")
        self.script("broken", "echo 'internal error' >&2; exit 2")
        lines = self.summary(a=f"'{HERE}/../with_ptrace' refused true", b=f"'{HERE}/../with_ptrace' broken false")[1]
        self.assertEqual(lines, ["Skipped a: this machine does not permit ptrace", "0 passed, 1 failed, 1 skipped"])

    def test_a_report_is_shown_although_its_suite_passes(self):
        self.assertEqual(self.summary(ci="1", a="echo 'report: 5 million'; echo more"),
                         (0, ["a: 5 million", "1 passed, 0 failed, 0 skipped"]))

    def test_skipped_cases_are_listed_and_fail_in_ci(self):
        self.assertEqual(self.summary(ci="1", a="true")[0], 0)
        for line in "skipped: no java", "test_x (a.B) ... skipped 'no java'", "ok 3 - x # SKIP no java":
            code, lines = self.summary(a=f'echo "{line}"')
            self.assertEqual(code, 0)
            self.assertRegex(lines[0], "^Skipped part of a: .*no java")
            self.assertEqual(self.summary(ci="1", a=f'echo "{line}"')[0], 1)
