"""When the budget of instructions fails, passes, or only reports. A stand-in for Valgrind gives the counts.

usage: python3 tests/instructions/budget_test.py BELLWETHER
"""

import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
PROGRAM = sys.argv.pop(1)
VALGRIND = """#!/bin/sh
for word; do
  case $word in --cachegrind-out-file=*) echo "summary: {millions}000000" >"${{word#*=}}" ;; esac
done
exit {code}
"""


def check(compiler, millions, code=0, figure="millions = 1000"):
    """The exit code and output, if a run with a budget of 1,000 million takes so many and ends with this code."""
    with tempfile.TemporaryDirectory() as scratch:
        budget, valgrind = pathlib.Path(scratch, "budget.toml"), pathlib.Path(scratch, "valgrind")
        budget.write_text(f'compiler = "{compiler}"\n[runs.short]\ncommand = "run"\n{figure}\n')
        valgrind.write_text(VALGRIND.format(millions=millions, code=code))
        valgrind.chmod(0o755)
        done = subprocess.run([HERE / "run", PROGRAM, budget], capture_output=True, text=True,
                              env=os.environ | {"PATH": f"{scratch}:{os.environ['PATH']}"})
    return done.returncode, done.stdout + done.stderr


class Budget(unittest.TestCase):
    def setUp(self):
        self.compiler = re.search("this is (.*)", check("another", 1000)[1])[1]

    def test_it_fails_from_three_percent_on(self):
        self.assertEqual(check(self.compiler, 1029)[0], 0)
        code, output = check(self.compiler, 1031)
        self.assertEqual(code, 1)
        self.assertIn("Over the budget by 3% or more: short", output)

    def test_a_gain_passes_and_is_pointed_out(self):
        code, output = check(self.compiler, 900)
        self.assertEqual(code, 0)
        self.assertIn("-10.0% against its budget; lower the budget", output)

    def test_another_compiler_only_reports(self):
        code, output = check("another", 2000)
        self.assertEqual(code, 0)
        self.assertRegex(output, r"report: not judged.*\nreport: short takes 2000 million, \+100.0%")

    def test_a_mistake_in_the_budget_names_the_file(self):
        for figure in "millions = 6,47", "million = 647", "millions = 0", 'millions = "647"':
            code, output = check(self.compiler, 1, figure=figure)
            self.assertEqual(code, 2, output)
            self.assertRegex(output, r"^tests/instructions/run: \S*budget.toml: ")

    def test_a_run_that_fails_is_not_counted(self):
        code, output = check(self.compiler, 1, code=2)
        self.assertEqual(code, 2)
        self.assertIn("has failed with exit code 2", output)


if __name__ == "__main__":
    unittest.main()
