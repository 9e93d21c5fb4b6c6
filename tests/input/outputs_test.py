"""No command destroys a file: neither by a name that it chooses, nor by one that names its input."""

import json
import sys

from desk import ECHO, ECHO_TEST, Desk, DeskWithPrograms

SPLIT = """version: 1
duration: 40s
nodes: 3
group: {quorum: none}
workload: [{submit: 10/s, stop: 25s}]
faults: [{at: 10s, isolate: leader, for: 10s}]
"""
NOTES = "# my notes\n"


def contents_of(directory):
    return {str(file.relative_to(directory)): file.read_bytes() for file in directory.rglob("*") if file.is_file()}


class ChosenNames(Desk):
    def setUp(self):
        super().setUp()
        self.save("split.yaml", SPLIT)

    def finding_of(self, file, *flags):
        report = json.loads(self.call("fuzz", file, "--runs", 5, "--first", "--json", "-j", 1, *flags, code=1))
        return report["failures"][0]["first"][0]["file"]

    def test_fuzz_keeps_an_edited_finding_and_adds_no_copy_of_one(self):
        for flags in ["--out", "shrunk"], ["--out", "drawn", "--no-shrink"]:
            first = self.finding_of("split.yaml", *flags)
            self.assertEqual(self.finding_of("split.yaml", *flags), first)
            self.assertEqual(len(contents_of(self.directory / flags[1])), 1)
            edited = self.read(self.save(first, self.read(first) + NOTES))
            second = self.finding_of("split.yaml", *flags)
            self.assertEqual(second, first.replace(".yaml", "-2.yaml"))
            self.assertEqual(self.finding_of("split.yaml", *flags), second)
            self.call("run", second, code=1)
            self.assertNotEqual(self.finding_of(first, *flags), first)
            self.assertEqual(self.read(first), edited)

    def test_the_earlier_result_of_a_shard_is_kept(self):
        self.call("fuzz", "--runs", 1, "--shard", "1/1", "--out", "out")
        earlier = self.read("out/shard-0001-of-0001.json")
        for _ in range(2):
            self.call("fuzz", "--runs", 2, "--shard", "1/1", "--out", "out")
        self.assertEqual(self.read("out/shard-0001-of-0001.json.earlier"), earlier)
        self.assertEqual(len(contents_of(self.directory / "out")), 2)
        self.assertEqual(json.loads(self.call("fuzz", "--merge", "out", "--json"))["runs"], 2)

    def test_view_takes_the_next_free_name(self):
        self.call("run", "split.yaml", "--trace", "run.jsonl", code=1)
        self.save("run.jsonl.html", NOTES)
        for _ in range(2):
            self.assertIn("run.jsonl-2.html: ", self.call("view", "run.jsonl"))
        self.assertEqual(self.read("run.jsonl.html"), NOTES)
        self.assertEqual(len(list(self.directory.glob("*.html"))), 2)


class GivenNames(DeskWithPrograms):
    def check_refused(self, scenario, files, *flags):
        before = contents_of(self.directory)
        for file in files:
            for flag in "--report", "--trace", "--csv", "--junit", "-o":
                command = "shrink" if flag == "-o" else "run"
                self.assertIn("would be overwritten", self.call(command, scenario, *flags, flag, file, code=2))
        self.assertEqual(contents_of(self.directory), before)

    def test_a_program_its_arguments_and_its_modules_are_refused(self):
        files = [self.save("node", ECHO.split("\n", 1)[1]), self.save("settings.json", "{}"),
                 self.save("more.ini", "[a]"), self.save("module.py", "x = 1"), self.save("judge", "exit 0")]
        self.save("echo.yaml", ECHO_TEST + "expect: {command: sh judge}\n")
        program = f"python3 node settings.json --with={self.directory}/more.ini"
        self.check_refused("echo.yaml", files, "--program", program)

    def test_the_files_of_servers_are_refused(self):
        files = [self.save("lab/" + name, "mine") for name in ("n2.conf", "copied/deep/data", "named", "included")]
        self.save("lab/test.yaml", json.dumps({
            "version": 1, "duration": "1s", "nodes": 2, "server": "sh -c 'cat {here}/{name}.conf; sleep 9'",
            "copy": ["copied"], "env": {"FILE": "{here}/named"}, "files": {"conf": "include {here}/included"}}))
        self.check_refused("lab/test.yaml", files)

    def test_a_result_among_copied_files_is_replaced(self):
        self.save("test.yaml", "{version: 1, duration: 1s, nodes: 1, server: sleep 9, copy: .}")
        for seeds in "1..1", "1..2", "1..1":
            trace = ["--trace", "t"] if seeds == "1..1" else []
            self.call("run", "test.yaml", "--seeds", seeds, "--report", "r", "--csv", "c", "--junit", "j", *trace)

    def test_the_store_keeps_an_earlier_run_that_differs(self):
        for text in "first", "second", "second":
            self.save("node.py", f"import sys\nprint('{text}', file=sys.stderr)\n{ECHO}")
            self.call("run", "echo.yaml", "--program", f"{sys.executable} node.py", "--store", "out")
        logs = {one.name: (one / "node-logs/n1.log").read_text() for one in (self.directory / "out/echo").iterdir()}
        self.assertEqual(logs, {"1": "second\n", "1.earlier": "first\n"})
