#!/usr/bin/env python3
"""A story shows the faults and events that its run is about, however long it is.

usage: tests/tools/stories.py BELLWETHER
"""

import pathlib
import re
import subprocess
import sys
import unittest

PROGRAM = str(pathlib.Path(sys.argv.pop(1)).resolve())
SCENARIOS = pathlib.Path(__file__).resolve().parents[2] / "scenarios"
FLAPPING = "version: 1\nduration: 200s\nnodes: 5\nfaults:\n  - {every: 4s, crash: n5, for: 1s}\n"

# What the story of a shipped scenario has, in this order.
SUBJECTS = {
    "city/ambulance-vanishes": [
        "14.000 s  ambulance1 is switched off",
        "crash car2/1 is released from ambulance1",
        "crash car2/1 gets ambulance2 after",
        "40.000 s  hospital1 is switched off",
        "54.000 s  ambulance1 is switched on again",
    ],
    "city/city": ["is sent to crash car1/1", "the first corridor begins"],
    "city/conflicting-greens": [r"yellow_time is violated .*\(tolerated\)", "no_conflicting_green is .* time\n"],
    "city/hospital-full": ["but no bed is free", "gets a bed in hospital1 after"],
    "city/isolated-lamp-node": ["n2 is isolated", "all lamps of n2 are red, and stay so to the end"],
    "city/leader-dies-between-allocation-and-dispatch": [
        "crash car1/1 gets ambulance2",
        "n5 crashes .after crash car1/1: ambulance allocated",
        "n4 leads",
        "ambulance2 is sent",
    ],
    "city/leader-dies-during-green": ["n5 crashes .after .* turns GREEN"],
    "city/lights": ["the first light turns green"],
    "city/two-crashes-one-ambulance": ["crash car2/1 waits: no ambulance is free", "crash car2/1 gets ambulance1"],
    "crash-before-broadcast": ["n5 crashes .after n5 orders .* as #250"],
    "detector-bursts-fixed": ["n1 suspects n2 after 2100ms"],
    "missing-cause": ["rejects n2:22: its causes did not come"],
    "overload": ["n1 rejects a new event: overloaded"],
}


def output(*arguments: object, text: str = "") -> str:
    command = [PROGRAM, *map(str, arguments)]
    return subprocess.run(command, input=text, text=True, capture_output=True, check=False).stdout


def story(*arguments: object, text: str = "") -> str:
    return "".join(re.findall(r"(?m)^ +[\d.]+ s  .*\n", output("run", *arguments, text=text)))


class Stories(unittest.TestCase):
    def test_shipped_scenarios_tell_what_they_are_about(self) -> None:
        for name, lines in SUBJECTS.items():
            with self.subTest(name):
                self.assertRegex(story(SCENARIOS / f"{name}.yaml"), r"[\s\S]*".join(lines))

    def test_a_step_of_a_crash_is_told_once(self) -> None:
        text = story(SCENARIOS / "city/two-crashes-one-ambulance.yaml", "--details")
        self.assertEqual(text.count("ambulance1 is sent to crash car1/1"), 1)

    def test_a_long_story_keeps_a_fault_in_its_middle(self) -> None:
        for fault, begin, end in (
            ("crash: n1", "n1 crashes", "n1 restarts"),
            ("pause: n1", "n1 is paused", "n1 resumes"),
            ("isolate: n1", "n1 is isolated", "the isolation of n1 ends"),
            ("disk: {node: n1, fault: hang}", "the disk of n1 hangs", "the disk of n1 works again"),
        ):
            with self.subTest(fault):
                text = story("-", text=FLAPPING + f"  - {{at: 102s, {fault}, for: 8500ms}}\n")
                self.assertIn(f"102.000 s  {begin}", text)
                self.assertIn(f"110.500 s  {end}", text)
                self.assertLess(text.count("\n"), 45)

    def test_a_long_story_keeps_a_few_repeats_of_a_fault(self) -> None:
        text = story(SCENARIOS / "city/paused-lamp-node.yaml")
        self.assertEqual(text.count("n1 is paused"), 8)

    def test_a_node_that_was_cut_off_once_has_not_failed_repeatedly(self) -> None:
        text = story(SCENARIOS / "first-steps.yaml")
        self.assertIn("n4 is reserved: it was away or lost the lead lately", text)
        self.assertNotIn("repeatedly", text)


unittest.main()
