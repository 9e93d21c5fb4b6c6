#!/usr/bin/env python3
"""Notes on what a run did not test: they name its cause, and their advice works. Also where a load ends.

usage: tests/tools/untested.py BELLWETHER
"""

import copy
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

PROGRAM = str(pathlib.Path(sys.argv.pop(1)).resolve())
ROOT = pathlib.Path(__file__).resolve().parents[2]
LOAD = {"submit": "10/s", "chain": 3}
CRASH = {"at": "15s", "crash": "leader", "for": "10s"}


def bellwether(*arguments, text=""):
    done = subprocess.run([PROGRAM, *arguments], input=text, text=True, capture_output=True, check=False)
    return done.stdout + done.stderr


def scenario(**keys):
    return copy.deepcopy({"version": 1, "duration": "40s", "nodes": 3, "workload": [LOAD], **keys})


def loaded(keys, *faults):
    return scenario(duration="50s", workload=[{**LOAD, **keys}], faults=list(faults))


def run(file):
    return bellwether("run", "-", text=json.dumps(file))


def notes_in(output):
    return re.findall(r"(?:not tested|barely tested|tested in no run): .*", re.sub(r"\n {4,}", " ", output))


def follow(note, file):
    """Writes each value that the note asks for into the file."""
    for key, value in re.findall(r"`(\w+): ([^`]+)`", note.partition("needs")[2]):
        if key == "duration":
            file[key] = value
        elif key in ("chain", "from", "start", "stop"):
            file["workload"][0][key] = int(value) if key == "chain" else value
        elif key in ("bandwidth", "loss"):
            file["network"][key] = value
        elif key == "storage":
            file["group"][key] = value
        else:
            for fault in file["faults"]:
                fault.setdefault(key, value)


class Advice(unittest.TestCase):
    def test_following_it_leaves_nothing_untested(self):
        cut = {"at": "10s", "cut": {"from": "n1", "to": "n2"}}
        early = {**CRASH, "at": "3s", "for": "1s"}
        for cause, file in [
            ("settling lasts until 40s; needs `duration: 45s`", scenario(faults=[CRASH])),
            ("needs `duration: 45s`", scenario(duration="42s", faults=[CRASH])),
            ("needs `duration: 130s`", scenario(faults=[{**cut, "for": "90s"}])),
            ("needs `duration: 70s`", scenario(timing={"election_timeout": "20s"})),
            ("needs `duration: 20s`", scenario(duration="500ms")),
            ("faults repeat to the end", scenario(faults=[{"every": "10s", "crash": "leader", "for": "2s"}])),
            ("one way or through others; needs `for: 5s`", scenario(duration="600s", faults=[cut])),
            ("no majority is connected", scenario(faults=[{"at": "10s", "crash": ["n1", "n2"]}])),
            ("no majority is connected", scenario(faults=[{"at": "0s", "partition": "n1 | n2 | n3"}])),
            ("bad links", scenario(faults=[{"at": "5s", "link": {"from": "all", "to": "all", "loss": "40%"}}])),
            ("`storage: durable`", scenario(group={"storage": "volatile"}, faults=[{**early, "crash": "all"}])),
            ("four times the load; needs `bandwidth: ", scenario(network={"bandwidth": "50kbit"})),
            ("needs `loss: 10%`", scenario(network={"loss": "12%"})),
            ("needs a load with `chain: 3`", scenario(workload=[{"submit": "10/s"}])),
            ("`from: all`", scenario(workload=[{**LOAD, "from": "n1"}])),
            ("no request met a fault; the load ends at 10s", loaded({"stop": "10s"}, CRASH)),
            ("the load begins at 30s", loaded({"start": "30s"}, CRASH)),
            ("after the last request; the load ends at 10s", loaded({"stop": "10s"}, early, CRASH)),
        ]:
            with self.subTest(cause):
                notes = notes_in(run(file))
                self.assertIn(cause, "\n".join(notes))
                for note in notes:
                    follow(note, file)
                output = run(file)
                self.assertEqual(notes_in(output), [], notes)
                self.assertIn("12 invariants held", output)

    def test_it_works_for_completed(self):
        file = scenario(workload=[{"dispatch": {"cars": 4}}], faults=[CRASH], expect={"completed": "all"})
        follow(next(note for note in notes_in(run(file)) if "completed" in note), file)
        self.assertIn("as expected: completed", run(file))

    def test_rules_that_the_file_rules_out_share_a_line(self):
        file = scenario(group={"quorum": "none"}, workload=[{"submit": "5/s"}])
        line = "causal (needs a load with `chain: 3`); progress, stability (off under `quorum: none`)"
        self.assertEqual(notes_in(run(file)), ["not tested: " + line])
        self.assertEqual(len(notes_in(run(scenario(workload=[])))), 1)

    def test_a_search_names_the_cause(self):
        file = json.dumps(scenario(group={"quorum": "none"}))
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, "calm.yaml")
            path.write_text(file)
            output = bellwether("fuzz", str(path), "--runs", "3", "--out", folder)
        self.assertIn("(off under `quorum: none`)", "".join(notes_in(output)))

    def test_the_first_files_need_none(self):
        texts = [bellwether("init")]
        for page in ("README.md", "tools/docs/scenarios.md"):
            texts.append(re.search(r"```yaml\n(.*?)```", (ROOT / page).read_text(), re.DOTALL)[1])
        for text in texts:
            output = bellwether("run", "-", text=text)
            self.assertEqual(notes_in(output), [], text)
            self.assertIn("12 invariants held", output)


class EndOfLoad(unittest.TestCase):
    def test_story_and_diagram_show_it(self):
        output = run(scenario(workload=[{**LOAD, "stop": "10s"}, {**LOAD, "start": "20s"}]))
        self.assertIn("10.000 s  the load pauses until 20.000 s", output)
        self.assertIn("25.000 s  the load ends", output)
        self.assertRegex(output, r"load +[├\[][─-]{15}[┤\]] {16}[├\[][─-]{7}[┤\]]\n")

    def test_a_load_that_lasts_the_whole_run_has_none(self):
        output = run(scenario(workload=[{**LOAD, "stop": "40s"}]))
        self.assertNotIn("the load ends", output)
        self.assertRegex(output, r"load +[├\[][─-]+\n")


unittest.main()
