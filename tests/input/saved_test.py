"""A file means the same however it was saved."""

import csv
import io
import json
import os
import pathlib
import random
import re
import subprocess
import sys

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from desk import BELLWETHER, ECHO, ECHO_TEST, SCENARIOS, Desk, DeskWithPrograms
from support.lab import Wrong, require, until

STORY = {"version": 1, "name": "saved", "description": "Zoë's \U0001F600 group", "duration": "6s", "nodes": 3,
         "network": {"default": {"latency": "1ms..9ms", "loss": "1%"}},
         "workload": [{"submit": "20/s", "start": "1s", "stop": "4s"}],
         "faults": [{"at": "2s", "partition": [["n1", "n2"], ["n3"]], "for": "1s"}]}
KEY = "0123456789abcdef" * 4 + "\n"
WIDE = ["utf-16-le", "utf-16-be", "utf-32-le"]


def resaved(text, rng, encodings=("utf-8",)):
    if rng.random() < 0.3:
        text = text.rstrip("\n") + rng.choice(["", "\n\n"])
    text = rng.choice(["", "\ufeff"]) + text.replace("\n", rng.choice(["\n", "\r\n", "\r\n"]))
    return text.encode(rng.choice(encodings))


def as_yaml(value, rng, indent=""):
    """The text that follows a key or a dash."""
    if not isinstance(value, dict | list):
        forms = [json.dumps(value, ensure_ascii=False)]
        if isinstance(value, str):
            forms += ["'" + value.replace("'", "''") + "'", value, "!!str " + value, f">-\n{indent} {value}"]
        text = rng.choice(forms)
        after = "" if "\n" in text else rng.choice(["", "  ", "\t", " # note", "\n\t", "\n\t# note"])
        return f" {text}{after}\n"
    if rng.random() < 0.3:
        return " " + json.dumps(value, ensure_ascii=False) + "\n"
    indent += " " * rng.choice([2, 4])
    items = [(key + ":", one) for key, one in rng.sample(list(value.items()), len(value))] \
        if isinstance(value, dict) else [("-", one) for one in value]
    return "\n" + "".join(indent + head + as_yaml(one, rng, indent) for head, one in items)


class Saved(Desk):
    def test_a_scenario_has_one_digest_in_all_notations(self):
        expected = self.result(self.save("story.json", json.dumps(STORY)))["digest"]
        for seed in range(200):
            rng = random.Random(seed)
            if seed % 3 == 0:
                text = json.dumps(rng.choice([{}, {"$schema": "schema.json"}]) | STORY, ensure_ascii=seed % 2 == 0,
                                  indent=rng.choice([None, 2, "\t"]), sort_keys=rng.random() < 0.5)
            else:
                text = rng.choice(["", "---", "%YAML 1.2\n---"]) + as_yaml(STORY, rng) + rng.choice(["", "...", "---"])
            with self.subTest(seed=seed, text=text):
                self.assertEqual(self.result(self.save("story.yaml", resaved(text + "\n", rng)))["digest"], expected)

    def test_shipped_scenarios_keep_their_digests(self):
        rng = random.Random(1)
        files = [file for file in sorted(SCENARIOS.glob("regress/*.yaml")) if "include:" not in file.read_text()]
        for file in rng.sample(files, 20):
            with self.subTest(file=file.name):
                again = self.save(file.name, resaved(file.read_text(), rng, ["utf-8", *WIDE]))
                self.assertEqual(self.result(again)["digest"], self.result(file)["digest"])

    def test_traces_and_histories(self):
        self.call("run", self.save("story.json", json.dumps(STORY)), "--trace", "run.jsonl")
        history = "".join(json.dumps({"type": kind, "process": 0, "f": "txn", "value": [["w", 1, 1]]}) + "\n"
                          for kind in ("invoke", "ok"))
        for command, text in (["logs"], self.read("run.jsonl")), (["history", "-w", "rw-register"], history):
            expected = self.call(*command, self.save("input", text))
            for seed in range(12):
                with self.subTest(command=command, seed=seed):
                    self.assertEqual(self.call(*command, self.save("input", resaved(text, random.Random(seed)))),
                                     expected)

    def test_other_encodings_are_named(self):
        self.call("run", self.save("story.json", json.dumps(STORY)), "--trace", "run.jsonl", "--csv", "ours.csv")
        for text, *command in [
                (self.read("run.jsonl"), "logs"), (self.read("run.jsonl"), "diff", "run.jsonl"),
                (self.read("ours.csv"), "compare"), ('{"type": "invoke"}\n{}\n', "history", "-w", "bank"),
                (KEY + KEY, "status", "--seed", "127.0.0.1:1", "--key"),
                ("a\nb\n", "maelstrom", "test", "-w", "echo", "--bin", "true", "--nodes-file")]:
            for encoding in "utf-16", "utf-32", *WIDE:
                with self.subTest(command=command, encoding=encoding):
                    file = self.save("input", text.encode(encoding), 0o600)
                    self.assertIn("the file is not UTF-8", self.call(*command, file, code=2))
            with self.subTest(command=command):
                file = self.save("input", text.replace("\n", "\r").encode(), 0o600)
                self.assertIn("a line ends with CR alone", self.call(*command, file, code=2))

    def test_a_mistake_in_a_wide_scenario_has_its_line(self):
        file = self.save("wide.yaml", "version: 1\r\nnodes: 3\r\nduration: soon\r\n".encode("utf-16"))
        message = self.call("validate", file, code=2)
        self.assertIn("wide.yaml:3:11: ", message)
        self.assertNotIn("\0", message)

    def test_a_file_of_nodes_without_names_is_refused(self):
        nodes = self.save("nodes", "\ufeff\r\n")
        self.assertIn("has no names", self.call("maelstrom", "test", "-w", "echo", "--bin", "true",
                                                "--nodes-file", nodes, code=2))

    def results_table(self):
        self.call("run", self.save("story.json", json.dumps(STORY)), "--seeds", "1..6", "--csv", "ours.csv")
        return list(csv.reader(io.StringIO(self.read("ours.csv"))))

    def test_results_that_a_spreadsheet_saved(self):
        head, *rows = self.results_table()
        expected = self.call("compare", "ours.csv", self.save("theirs.csv", self.read("ours.csv")))
        for seed in range(40):
            rng = random.Random(seed)
            separator, case = rng.choice(",;\t"), rng.choice([str.lower, str.upper, str.title])
            point, one = "." if separator == "," else rng.choice(".,"), rng.choice(["1", "1.0"])
            out = io.StringIO()
            table = csv.writer(out, delimiter=separator, lineterminator="\n",
                               quoting=rng.choice([csv.QUOTE_MINIMAL, csv.QUOTE_ALL]))
            table.writerow(map(case, head))
            for row in rows:
                cells = dict(zip(head, row, strict=True))
                cells |= {"verdict": case(cells["verdict"]), "format": one}
                table.writerow(re.sub(r"^(\d+)\.(\d+)$", rf"\1{point}\2", cell) for cell in cells.values())
            table.writerows([[""] * len(head)] * rng.randrange(3))
            self.save("theirs.csv", resaved(out.getvalue(), rng))
            with self.subTest(seed=seed, text=out.getvalue()):
                self.assertEqual(self.call("compare", "ours.csv", "theirs.csv"), expected)

    def test_an_unknown_verdict_is_refused_with_its_line(self):
        table = self.results_table()
        table[3][table[0].index("verdict")] = "good"
        self.save("theirs.csv", "".join(",".join(row) + "\n" for row in table))
        self.assertRegex(self.call("compare", "ours.csv", "theirs.csv", code=2), r"theirs\.csv:4: .*'good'")

    def test_digit_groups_are_not_taken_for_decimals(self):
        table = self.results_table()
        for one, other in ("2.102", "20,5"), ("2,102", "20.5"):
            table[1][table[0].index("ack_p50_ms")], table[2][table[0].index("ack_p50_ms")] = one, other
            self.save("theirs.csv", "".join(";".join(row) + "\n" for row in table))
            self.assertRegex(self.call("compare", "ours.csv", "theirs.csv", code=2), f"csv:2: .*'{one}'.*group digits")


class SavedRubric(DeskWithPrograms):
    def test_a_rubric_and_its_scenario(self):
        self.save("class/ann.py", ECHO, 0o755)
        for seed in range(6):
            rng = random.Random(seed)
            self.save("echo.yaml", resaved(ECHO_TEST, rng, ["utf-8", *WIDE]))
            self.save("rubric.yml", resaved("- scenario: echo.yaml\n  points: 2.5\n", rng, ["utf-8", *WIDE]))
            self.assertEqual(json.loads(self.call("grade", "rubric.yml", "class", "--json"))["points"], 2.5)


class NodeFiles(Desk):
    def start(self, config, key):
        """Starts a node in `work`, and asks it with this key."""
        (self.directory / "work").mkdir(exist_ok=True)
        home = os.environ | {"HOME": str(self.directory / "home")}
        with subprocess.Popen([BELLWETHER, "node", "--config", self.directory / config], cwd=self.directory / "work",
                              env=home, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as node:
            ask = [BELLWETHER, "submit", "--to", "127.0.0.1:8888", "--key", self.directory / key]

            def acknowledges():
                require(node.poll() is None, "the node has ended")
                return subprocess.run(ask, input=b"hello\n", capture_output=True, timeout=60).returncode == 0

            try:
                until(acknowledges, 60, "the node acknowledges an event")
            except Wrong:
                node.kill()
                self.fail(node.stderr.read())
            node.terminate()

    def test_the_home_directory_and_a_key_beside_the_file(self):
        self.save("etc/key", ("\ufeff" + KEY.replace("\n", "\r\n")).encode(), 0o600)
        config = "\ufeffexpect: 1\r\nhost: 127.0.0.1\r\ndata: ~/bw\r\nkey: key\r\ngroup:\r\ndispatch: true\r\n"
        (self.directory / "home").mkdir()
        self.start(self.save("etc/node.yaml", config.encode("utf-16-le")), self.save("plain", KEY, 0o600))
        self.assertTrue((self.directory / "home/bw/group.json").exists())
        self.assertEqual(os.listdir(self.directory / "work"), [])

    def test_paths_that_count_from_the_working_directory_keep_their_meaning(self):
        self.save("etc/key", KEY.replace("0", "1"), 0o600)
        (self.directory / "work/~/bw").mkdir(parents=True)
        config = "expect: 1\nhost: 127.0.0.1\ndata: ~/bw\nkey: key\n"
        self.start(self.save("etc/node.yaml", config), self.save("work/key", KEY, 0o600))
        self.assertTrue((self.directory / "work/~/bw/group.json").exists())
