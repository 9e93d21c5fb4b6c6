"""The table at the end of the gate, from a real CTest."""

import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
BUSY = f"{sys.executable} -c \"import time\\nwhile time.process_time() < 1: pass\""


class Times(unittest.TestCase):
    def setUp(self):
        self.directory = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def table(self, steps, properties="", **jobs):
        """The exit code, the other words of each row by its name, and all lines."""
        tests = "".join(f"add_test({name} [[{HERE}/timed]] {command})\n" for name, command in jobs.items())
        (self.directory / "CTestTestfile.cmake").write_text(tests + properties)
        (self.directory / "steps").write_text(steps)
        options = {"cwd": self.directory, "capture_output": True, "text": True}
        subprocess.run(["ctest", "-j", "2", "--output-junit", "junit.xml"], **options)
        done = subprocess.run([HERE / "times", "steps", "junit.xml", "missing.xml"], **options)
        lines = done.stdout.splitlines()
        rows = {words[2]: (*words[:2], " ".join(words[3:])) for words in map(str.split, lines) if len(words) > 3}
        return done.returncode, rows, lines

    def test_cpu_time_is_told_apart_from_waiting(self):
        code, rows, lines = self.table("graph\t0\t3,2\t1,5\t0,4\n", busy=BUSY, waits="sleep 1")
        self.assertEqual((code, lines[-1]), (0, "== passed"))
        self.assertEqual(rows["graph"], ("3", "2", "passed"))
        self.assertEqual((rows["busy"][1], rows["waits"][1]), ("1", "0"))
        self.assertGreaterEqual(int(rows["waits"][0]), 1)

    def test_failed_jobs_are_named_but_not_those_that_waited_for_them(self):
        properties = ("set_tests_properties(build PROPERTIES FIXTURES_SETUP built)\n"
                      "set_tests_properties(later PROPERTIES FIXTURES_REQUIRED built)\n"
                      "set_tests_properties(hangs PROPERTIES TIMEOUT 0.2)\n")
        code, rows, lines = self.table("graph\t8\t1\t1\t1\n", properties, build="false", later="true", fine="true",
                                       hangs="sleep 60")
        self.assertEqual((code, lines[-2]), (1, "== FAILED: build, hangs"))
        self.assertEqual(sorted(re.search(r"-R '\^\((.*)\)", lines[-1])[1].split("|")), ["build", "hangs", "later"])
        self.assertEqual((rows["later"][2], rows["fine"][2], rows["hangs"][1]), ("not run", "passed", "-"))

    def test_the_first_failure_of_a_job_is_quoted(self):
        _, _, lines = self.table("graph\t8\t1\t1\t1\n", fine="echo all is well",
                                 named="sh -c [[echo ok; echo FAILED a guide; echo its cause; seq 99; false]]",
                                 unnamed="sh -c [[seq 200 299; echo last words; false]]")
        start = lines.index("== from the output of named")
        self.assertEqual(lines[start + 1:start + 3], ["FAILED a guide", "its cause"])
        self.assertIn("last words", lines)
        self.assertFalse({"ok", "99", "200", "all is well"} & set(lines))

    def test_a_step_that_fails_without_a_failed_job_is_named(self):
        code, _, lines = self.table("tools/run\t0\t1\t1\t1\ngraph\t124\t1\t1\t1\n", fine="true")
        self.assertEqual((code, lines[-1]), (1, "== FAILED: graph"))
