"""When the budget of instructions fails, passes, or only reports.

usage: python3 tests/instructions/budget_test.py BELLWETHER
"""

import functools
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
PROGRAM = sys.argv.pop(1)
SHORT_RUN = "run scenarios/leader-crash.yaml --seeds 1..3 -j 1"


def check(compiler, millions, command=SHORT_RUN):
    with tempfile.NamedTemporaryFile("w") as budget:
        budget.write(f'compiler = "{compiler}"\n[runs.short]\ncommand = "{command}"\nmillions = {millions}\n')
        budget.flush()
        done = subprocess.run([HERE / "run", PROGRAM, budget.name], capture_output=True, text=True)
    return done.returncode, done.stdout + done.stderr


@functools.cache
def measured():
    """The compiler of the program, and the millions of the short run."""
    _, output = check("another", 1)
    return re.search("this is (.*)", output)[1], int(re.search(r"takes (\d+) million", output)[1])


class Budget(unittest.TestCase):
    def with_growth(self, percent):
        compiler, millions = measured()
        return check(compiler, millions / (1 + percent / 100))

    def test_two_percent_pass_and_four_fail(self):
        self.assertEqual(self.with_growth(2)[0], 0)
        code, output = self.with_growth(4)
        self.assertEqual(code, 1)
        self.assertIn("Over the budget by 3% or more: short", output)

    def test_a_gain_passes_and_is_pointed_out(self):
        code, output = self.with_growth(-10)
        self.assertEqual(code, 0)
        self.assertIn("lower the budget", output)

    def test_another_compiler_only_reports(self):
        code, output = check("another", 1)
        self.assertEqual(code, 0)
        self.assertRegex(output, r"report: not judged.*\nreport: short takes \d+ million, \+")

    def test_a_run_that_fails_is_not_counted(self):
        code, output = check(measured()[0], 1000, "run no-such-file.yaml")
        self.assertEqual(code, 2)
        self.assertIn("has failed with exit code 2", output)


if __name__ == "__main__":
    unittest.main()
