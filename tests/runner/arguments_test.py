"""Arguments of tools/test and .ci/lint that could check something else than was meant, and pass."""

import pathlib
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]


class Arguments(unittest.TestCase):
    def says(self, command, code, text):
        done = subprocess.run(command.split(), cwd=ROOT, capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done)
        self.assertIn(text, done.stderr)

    def test_a_second_tier_or_build_is_not_ignored_in_silence(self):
        self.says("tools/test --help --all --asan", 0, "--all --asan cannot be combined")

    def test_help_comes_before_a_build_that_follows_it(self):
        done = subprocess.run(["tools/test", "--help", "--gate"], cwd=ROOT, capture_output=True, text=True)
        self.assertRegex(done.stdout, "^usage: tools/test")

    def test_a_choice_without_a_name_is_pointed_out(self):
        self.says("tools/test --help -R", 0, "-R has no name")

    def test_lint_takes_only_files(self):
        for name in "tests/tools", "tests/no-such-script":
            self.says(f".ci/lint {name}", 2, f"'{name}' is no file")
