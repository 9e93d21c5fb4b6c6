"""What users and their programs write stays text."""

import csv
import io
import json
import os
import re

from desk import Desk, DeskWithPrograms

NASTY = "\x1b[31mred\x1b]0;title\x07\x9b\u202e\u2067\n::notice::from the program\n##vso[task.complete]\n"
IN_ACTIONS = os.environ | {"GITHUB_ACTIONS": "true"}


def commands_in(output):
    return re.findall(r"[\x1b\x07\x9b\u202e\u2067]|^\s*::notice|##vso\[", output, re.MULTILINE)


class Names(Desk):
    def test_a_name_is_no_formula(self):
        for name in "=1+1", "+x", "-x", "@x":
            self.save("s.json", json.dumps({"version": 1, "name": name, "duration": "1s", "nodes": 1}))
            self.call("run", "s.json", "--csv", "runs.csv")
            self.assertEqual(next(csv.DictReader(io.StringIO(self.read("runs.csv"))))["scenario"], "'" + name)
            self.assertNotIn("'" + name, self.call("compare", "runs.csv", "runs.csv"))

    def test_a_keyword_of_mermaid_gets_an_alias(self):
        for name in "box", "end", "Note", "loop", "participant":
            self.call("run", self.save("s.yaml", f"version: 1\nduration: 1s\nnodes: [{name}, b]\n"), "--trace", "t")
            self.assertRegex(self.call("export", "t", "--to", "mermaid"), rf"participant \w+ as {name}\n")

    def test_a_description_is_no_command(self):
        self.save("s.json", json.dumps({"version": 1, "description": NASTY, "duration": "1s", "nodes": 1}))
        self.assertIn("from the program", self.call("run", "s.json"))
        for command in "run", "explain", "validate":
            self.assertEqual(commands_in(self.call(command, "s.json", env=IN_ACTIONS) + self.stderr), [])


class Stderr(DeskWithPrograms):
    def test_a_programs_words_are_no_commands(self):
        self.save("nasty.py", f"#!/usr/bin/env python3\nimport sys\nsys.exit({NASTY!r})\n", 0o755)
        for command in ("run echo.yaml --program", "explain echo.yaml --program", "grade rubric.yml",
                        "run echo.yaml --json --program", "maelstrom test -w echo --time-limit 1 --log-stderr --bin",
                        "shrink echo.yaml -o small.yaml --program", "maelstrom test -w echo --time-limit 1 --bin"):
            with self.subTest(command):
                output = self.call(*command.split(), "./nasty.py", code=1, env=IN_ACTIONS) + self.stderr
                self.assertIn("from the program", output)
                self.assertEqual(commands_in(output), [])


class Placeholders(DeskWithPrograms):
    def test_a_value_is_no_placeholder(self):
        request = {"type": "write", "key": "{value}", "value": "{key}"}
        self.save("s.json", json.dumps({
            "version": 1, "duration": "20s", "nodes": 1, "server": "sh -c 'touch got; sleep 99'",
            "program": {"write": "sh -c 'echo \"$1\" >> got' - {key}={value}", "read": "true {key}"},
            "observe": {"files": ["got"]},
            "workload": [{"test": "lin-kv", "rate": "0.001/s"}, {"request": request, "to": "n1", "at": "1s"}]}))
        self.call("run", "s.json", "--trace", "trace")
        self.assertIn('"{value}={key}"', self.read("trace"))
